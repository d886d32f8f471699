#!/bin/sh
# Runs the program that it is named after. After the chosen call, it asks for Ctrl-C and waits, so that the next line of a block does not start.
program=${0##*/} folder=${0%/*}
PATH=${PATH#*:}

case "$program $*" in
  'kubectl get secret/'*) ;; # It writes a certificate or a key to a file.
  'kubectl get '* | 'kubectl wait '* | 'kubectl rollout status '* | 'kubectl config '* | 'kubectl port-forward '*) exec kubectl "$@" ;;
  'helm get '* | 'helm history '*) exec helm "$@" ;;
esac

if [ -e "$folder/hold" ] && printf '%s\n' "$program $*" | grep -v -e --dry-run | grep -Eq -f "$folder/hold"; then
  mv "$folder/hold" "$folder/held"
  while [ -e "$folder/held" ]; do sleep 0.2; done
fi

"$program" "$@" || exit
read -r left <"$folder/calls-left"
[ "$left" -gt 0 ] || exit 0
printf '%s\n' "$program $*" | grep -Eq -f "$folder/pattern" || exit 0
echo $((left - 1)) >"$folder/calls-left"
[ "$left" = 1 ] || exit 0
printf '%s' "$program $*" >"$folder/interrupted"
echo "$CTRL_C_REQUEST" >/dev/tty
exec sleep 60
