/** Scripts, each with the ports of the servers that it starts. The review reads them, and bash runs them, with the same result. */
export const SCRIPTS: readonly (readonly [script: string, ports: readonly number[]])[] = [
  ['for p in {7001..7002}; do redis-server --port $p & done', [7001, 7002]],
  ['for ((i = 0; i < 2; i++)); do redis-server --port $((7000 + i * 2)) & done', [7000, 7002]],
  ['p=7000; while [ $p -lt 7002 ]; do p=`expr $p + 1`; redis-server --port "$p" & done', [7001, 7002]],
  ['IFS=, read -ra all <<< "7001,7002"; for p in "${all[@]}"; do (redis-server --port $p &) done', [7001, 7002]],
  ['start() { local p=$1; shift; redis-server --port $p "$@" & }; p=7002; start 7001 --hz 5; start $p', [7001, 7002]],
  [': ${P:=7001}; a=host:7002; redis-server --port $P & redis-server --port ${a##*:} &', [7001, 7002]],
  ['h=cache-3; case ${h%-*} in web) p=1 ;; c*|d) p=700${h: -1} ;; esac; redis-server --port $p &', [7003]],
  [
    'if [[ -n $NOT_SET || abc != a* ]]; then p=1; elif ! [ -f no.conf ]; then p=7001; else p=2; fi; redis-server --port $p &',
    [7001],
  ],
  ['args=(--port 7001); args+=(${NOT_SET:+--port 1}); cmd="redis-server ${args[*]}"; eval "$cmd &"', [7001]],
  ['p=7001; cat > r.conf <<-END\n\tport $p\n\tEND\nredis-server r.conf &', [7001]],
  [
    'printf "hz 5\\nport \\$PORT\\n" > r.conf; P=7001; sed -i -e "s/\\$PORT/$P/g" -e /^hz/d r.conf; redis-server r.conf &',
    [7001],
  ],
  [
    'echo "port 1" | sed -E "s|^(port) .*|\\1 7001|" | tee r.conf > /dev/null; cp r.conf s.conf; redis-server s.conf &',
    [7001],
  ],
  [
    'for a in $(echo "a:7001;b:7002" | tr ";" "\\n" | grep -v ^b); do redis-server --port $(echo $a | cut -d: -f2) & done',
    [7001],
  ],
  [
    'printf "%s %s\\n" a 7001 b 7002 | while read name p; do [ $name = a ] && continue; redis-server --port $p & done',
    [7002],
  ],
  ["IFS=$'\\n\\t'; all=(7001 7002); for p in ${all[@]}; do redis-server --port $p & done", [7001, 7002]],
  ['set -- x 7001; redis-server --port $(echo "$@" | awk \'{print $2}\') & # redis-server --port 1', [7001]],
]
