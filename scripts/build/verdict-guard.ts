import { nonCommentLinePattern } from '../../src/app/base/loading/precomputed-results.ts'

/** What is marked, the number of manifests, and the icon in the phone's bar. */
const verdictParts = '[data-first-verdict], [data-prerendered] :is([role=tab] small, [href="#output"] svg)'

/**
 * For the head of the page: hides the prerendered verdict unless it holds. The build cannot know the
 * visitor's date, a team's `standard.yaml`, which replaces ours afterwards, or an answer that is given before
 * the scripts have loaded.
 * @param until the first day on which the rules may judge otherwise
 */
export const verdictGuard = (
  until: string,
): string => `<style>[data-in-doubt] :is(${verdictParts}) { visibility: hidden }</style>
    <script>
      (function () {
        var page = document.documentElement;
        var isOutdated = !isFirstVisit || new Date().toISOString() >= ${JSON.stringify(until)};
        page.toggleAttribute('data-in-doubt', true);
        if (isOutdated) return;
        addEventListener('input', function (event) {
          if (event.target.closest('[data-prerendered]')) isOutdated = page.toggleAttribute('data-in-doubt', true);
        }, { once: true });
        fetch('standard.yaml', { cache: 'no-cache' })
          .then(function (response) { return response.text() })
          .then(function (text) { page.toggleAttribute('data-in-doubt', isOutdated || ${String(nonCommentLinePattern)}.test(text)) }, function () {});
      })();
    </script>`
