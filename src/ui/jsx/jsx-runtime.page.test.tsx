import { render } from '@testing-library/react'
import { expect, test } from 'vitest'

const toHtml = (element: React.ReactElement): string => render(element).container.innerHTML
const count = 3

test('a text gets an element only if it has other elements beside it', () => {
  expect(toHtml(<p>{count} pods</p>)).toBe('<p>3 pods</p>')
  expect(
    toHtml(
      <p>
        {count} in<code>a</code>
      </p>,
    ),
  ).toBe('<p><x-text>3 in</x-text><code translate="no">a</code></p>')
})

test('an element whose key follows a spread keeps its key and children', () => {
  const props = { id: 'a', children: 'spread' }
  const item = <li {...props} key="b" />
  expect([item.key, toHtml(item)]).toEqual(['b', '<li id="a">spread</li>'])
  expect(
    toHtml(
      <li {...props} key="b">
        own
      </li>,
    ),
  ).toBe('<li id="a">own</li>')
  expect(
    toHtml(
      <li {...props} key="b">
        own
        <br />
      </li>,
    ),
  ).toBe('<li id="a"><x-text>own</x-text><br></li>')
})

test('options and SVG keep plain text, also from lists and fragments', () => {
  const pods = <>{count} pods</>
  expect(
    toHtml(
      <option>
        {['a', 'b']}: {pods}
      </option>,
    ),
  ).toBe('<option>ab: 3 pods</option>')
  expect(
    toHtml(
      <svg>
        <text>
          a<tspan>{pods}</tspan>
        </text>
      </svg>,
    ),
  ).toBe('<svg><text>a<tspan>3 pods</tspan></text></svg>')
})
