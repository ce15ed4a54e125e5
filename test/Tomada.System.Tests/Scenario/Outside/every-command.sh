#!/usr/bin/env bash
# Runs every command of the 'tomada' on the PATH against a network of its own, in the current
# folder. EveryCommandTests runs it with the native executable, where code that depends on
# reflection would fail. The arguments are the options of 'tomada init' that set the network apart.
# Usage: every-command.sh CHECKOUT --network NAME --code CODE --group IP --port N --interface lo
set -u
files=$1/test/Tomada.Unit.Tests/Import/Files
network=("${@:2}")
a=(--data aratu) b=(--data baoba) c=(--data caju) d=(--data dende)
failures=0
declare -A running
trap 'kill $(jobs -p) 2> /dev/null; wait' EXIT

# Runs a command, keeps its output in 'out', and checks its exit code and its output.
matches() { # exit codes, pattern, command...
  "${@:3}" > out 2>&1 < /dev/null
  code=$?
  [[ $code =~ ^($1)$ ]] && { [ -z "$2" ] || tr -s ' \n' ' ' < out | grep -qE -- "$2"; }
}

report() { # pattern, command...
  failures=$((failures + 1))
  echo "FAILED: ${*:2}"
  echo "  Expected '$1'. It exited with code $code and printed:"
  head -20 out | awk '{ print "    " $0 }'
}

ok() { matches 0 "$@" || report "$@"; }

# For commands whose success needs a state that is hard to reach, such as a dishonest member.
rejected() { { matches '[1-9]|1[0-9]' "$@" && ! grep -q 'HTTP 500' out; } || report "$@"; }

soon() {
  local end=$((SECONDS + ${TOMADA_WAIT_SECONDS:-180}))
  until matches 0 "$@"; do
    [ "$SECONDS" -lt "$end" ] || { report "$@"; return; }
    sleep 0.3
  done
}

start() { "${@:2}" >> "$1.log" 2>&1 & running[$1]=$!; }
stop() { for name; do kill "${running[$name]}"; wait "${running[$name]}"; done; }
found() { grep -oP -- "$1" out | head -1; }
get() { curl --noproxy '*' -m 120 -fsS "$@"; }
status() { curl --noproxy '*' -m 120 -so body -w '%{http_code}' "$@"; }

vote() {
  ok 'You voted' tomada company set-rules "$@" "${a[@]}"
  ok 'in force' tomada company set-rules "$@" "${b[@]}"
}

without_a_node() {
  ok 'edition' tomada --version
  ok 'promote' tomada help --all
  ok 'complete' tomada completion bash
  ok 'dolphin' tomada cars
  ok '' tomada cars byd-dolphin --out model.json
  ok 'br-bbb' tomada plan salvador recife --json plan.json
  cat > tariff.json << 'END'
{"id": "dc", "currency": "BRL",
 "elements": [{"price_components": [{"type": "ENERGY", "price": 2.00, "step_size": 1}]}]}
END
  ok '40.00' tomada price tariff.json charge:60m:20kWh --json price.json
  cat > map.osm << 'END'
<osm><node id="1" lat="-12.9" lon="-38.5"/><node id="2" lat="-12.8" lon="-38.5"/>
<way id="1"><nd ref="1"/><nd ref="2"/><tag k="highway" v="primary"/></way></osm>
END
  ok '1 imported' tomada import osm map.osm --out roads.graph --json map.json
  ok '3 imported' tomada import ocm "$files/ocm/export.jsonl" --out ocm --party br-aaa
  ok '2 imported' tomada import ocpi "$files/ocpi/kilowatts.json" --out feed --party br-aaa
  ok 'auditor.key' tomada audit create-key --out auditor.key
}

set_up_in_the_browser() {
  local link form='"name": "Eco", "company": "br-eee", "network": "alone"'
  start eco tomada start --data eco --interface none
  soon '#setup=' cat eco.log
  link=$(found 'http\S+')
  ok 'signInCode' get "${link%/company*}/setup/company" -d "{\"secret\": \"${link#*=}\", $form}"
  soon 'tomada company open' cat eco.log
  soon 'RUNNING' tomada network status --data eco
  ok 'RUNNING' tomada status --data eco
  stop eco
  rejected '' grep '#code=' eco.log
}

create_network() {
  local name
  for name in aratu:aaa baoba:bbb caju:ccc dende:ddd; do
    ok 'Created' tomada init --data "${name%:*}" --company "br-${name#*:}" --name "${name%:*}" \
      --founders 3 --simulated --metrics 127.0.0.1:0 "${network[@]}"
  done
  for name in aratu baoba caju; do start "$name" tomada node --data "$name"; done
  for name in caju baoba aratu; do
    soon 'RUNNING.*explorer' tomada network status --data "$name"
  done
  explorer=$(found 'http://[0-9.:]+')
  vote --decision-time 1h
  ok 'br-ccc' tomada network upgrade --dry-run "${a[@]}"
}

publish() {
  ok 'posto-1' tomada company sample location "${a[@]}" && cp out location.json
  ok 'Published' tomada company put-location location.json "${a[@]}"
  ok 'Published' tomada company put-tariff tariff.json "${a[@]}"
  ok 'ENERGY' tomada company show tariff dc "${a[@]}" && cp out shown.json
  ok 'Published' tomada company put-ocpi-tariff shown.json "${a[@]}"
  secret=$(tomada company add-device station posto-1 "${a[@]}" 2> /dev/null)
  tomada company sample stations --secret "$secret" "${a[@]}" > stations.json
  key=$(tomada station key --config stations.json posto-1)
  tomada company sample evse --key "$key" "${a[@]}" > evse.json
  ok 'Published' tomada company put-evse evse.json "${a[@]}"
  ok 'can be reserved' tomada company set-availability posto-1-1 available "${a[@]}"
  ok 'posto-1-1' tomada company list "${a[@]}"
  start station tomada station --config stations.json
  soon '"event":"Online"' cat station.log
}

cards() {
  printf 'id,driver\n04A2B3C4D5E681,rui\n' > cards.csv
  ok '' tomada card add 04A2B3C4D5E680 --driver ana --label 1001 "${b[@]}"
  ok '1' tomada card import cards.csv "${b[@]}"
  ok '"rui"' tomada card list --json "${b[@]}"
  ok 'lock' tomada card block --driver rui "${b[@]}"
  ok 'nblock' tomada card unblock --driver rui "${b[@]}"
  ok 'emoved' tomada card remove --driver rui "${b[@]}"
  ok '' tomada card share --all "${b[@]}"
  ok '\{' tomada card status --json "${b[@]}"
}

charge() {
  secret=$(tomada company add-device car car-1 "${b[@]}" 2> /dev/null)
  tomada company sample car --secret "$secret" "${b[@]}" > car.json
  printf '%s\n' help 'soc 20%' 'plan maceio recife --temperature 20' 'reserve 1' 'drive next' \
    charge 'wait state = COMPLETED --within 300' status receipts > trip.txt
  start car tomada car --config car.json --script trip.txt --events
  soon '"event":"Arrived"' cat car.log
  vote --clock-factor 120
  soon '"event":"Receipts"' cat car.log
  trip=$(found '"trip":"\K[0-9a-f]{64}')
  ok 'kWh' tomada car tap br-aaa/posto-1-1 04A2B3C4D5E680 --cables cables "${a[@]}"
  soon '2 CDRs' tomada company cdrs "${a[@]}"
  soon 'Sales to members' tomada company journal "${a[@]}" --draft --csv journal.csv
  rejected 'is not closed' tomada company journal "${a[@]}" --month 2020-01 --csv journal.csv
  ok 'Wrote' tomada company journal "${a[@]}" --month 2020-01 --close --csv journal.csv
  ok 'Wrote' tomada company journal "${a[@]}" --month 2020-01 --out journal.xlsx
  ok 'PK' head -c 2 journal.xlsx
  vote --clock-factor 1
  rejected 'code' tomada car plug br-aaa/posto-1-1 0123456789ABCDEFGHJK --cables cables "${a[@]}"
  ok 'http' tomada car link car/car-1 "${b[@]}"
  ok '/d-[0-9a-f]{12}/' tomada car link --new 'Ana Lima' "${b[@]}"
  ok 'kWh' tomada trip explain "$trip" --json story.json "${b[@]}"
  ok '"state": "COMPLETED"' cat story.json
  ok 'posto-1-1' tomada trip timeline "$trip" --json timeline.json "${b[@]}"
  ok 'posto-1-1' tomada trip journey car-1 "${b[@]}"
}

sessions() {
  local session
  ok 'posto-1-1' tomada session list --json "${a[@]}"
  session=$(found '"(id|session)": ?"\K[0-9a-f][^"]+')
  ok 'posto-1-1' tomada session show "$session" "${a[@]}"
  ok 'ana' tomada session drivers --csv "${b[@]}"
  rejected 'is not closed' tomada session export "${b[@]}"
  ok 'id,corrects,bookedAt' tomada session export --draft "${b[@]}"
  ok 'id,corrects,bookedAt' tomada session export --close "${b[@]}"
  ok 'id;corrects;bookedAt' tomada session export --decimal comma "${b[@]}"
  ok 'Would bill' tomada session bill "$session" --energy-wh 1000 --dry-run "${a[@]}"
  ok 'Would bill 0.01 ' tomada session bill "$session" --owed 0.01 --dry-run "${a[@]}"
  ok 'No session needs review' tomada session write-off --cause no-payer --yes "${a[@]}"
  ok 'Energy 1.0 kWh' tomada session bill "$session" --energy-wh 1000 "${a[@]}"
  ok 'Note test' tomada session write-off "$session" --note test "${a[@]}"
  rejected 'ession' tomada session dismiss "$session" "${a[@]}"
  rejected 'ession' tomada session stop "$session" "${a[@]}"
  ok '0 requests' tomada session requests "${b[@]}"
  rejected 'equest' tomada session accept "$session" "${b[@]}"
  rejected 'equest' tomada session reject "$session" "${b[@]}"
  rejected 'signed' tomada meter show "$trip/1/1" "${a[@]}"
  rejected 'signed' tomada meter export "$trip/1/1" "${a[@]}"
  openssl ecparam -name prime256v1 -genkey | openssl ec -pubout > meter.pem 2> /dev/null
  ok '[0-9a-f]{64}' tomada meter key meter.pem "${a[@]}"
}

disputes() {
  local cdr=$trip/1/1 proof=(--evidence tariff.json)
  ok 'Recorded' tomada company dispute-cdr "$cdr" --reason less-time "${proof[@]}" "${b[@]}"
  ok 'evidence.sealed' tomada company seal-evidence tariff.json --to br-bbb --out evidence.sealed \
    "${a[@]}"
  ok 'Recorded' tomada company uphold-cdr "$cdr" "${proof[@]}" "${a[@]}"
  ok 'opened' tomada company open-evidence evidence.sealed --cdr "$cdr" --out opened "${b[@]}"
  ok 'Recorded' tomada company vote-dispute "$cdr" --uphold "${c[@]}"
  rejected 'dispute' tomada company withdraw-dispute "$cdr" "${b[@]}"
  rejected 'this step needs a CDR' tomada company accept-cdr "$cdr" "${b[@]}"
  rejected 'dispute' tomada company credit-cdr "$cdr" "${a[@]}"
  ok 'Recorded' tomada company set-credit-limit br-bbb 5000.00 BRL "${a[@]}"
}

statements() {
  local format
  tee aratu/accounts.json > baoba/accounts.json << 'END'
{"accounts": [
  {"company": "br-aaa", "name": "Aratu", "iban": "BR1500000000000010932840814P2",
   "legalName": "Aratu Ltda", "taxId": "12.345.678/0001-95", "pixKey": "12.345.678/0001-95",
   "address": "Rua Chile, 20", "postcode": "40020-000", "town": "Salvador", "state": "BA",
   "country": "BR"},
  {"company": "br-bbb", "name": "Baoba", "bankCode": "001", "branch": "0123", "number": "4711-0",
   "legalName": "Baoba Ltda", "taxId": "11.222.333/0001-81", "address": "Rua da Aurora, 1",
   "postcode": "50050-000", "town": "Recife", "state": "PE", "country": "BR"}]}
END
  ok 'Closed period 1' tomada company close-period 1 "${b[@]}"
  reference=$(found 'TOMADA-[0-9a-f-]+')
  amount=$(found '[0-9.]+(?= BRL)')
  ok 'BRL' tomada company money --json money.json "${a[@]}"
  for format in csv xlsx parquet jsonl; do
    soon 'Wrote' tomada company statement 1 --out "statement.$format" "${a[@]}"
  done
  ok 'BRL' tomada company statement 1 --out - "${a[@]}"
  ok '' test ! -e ./-
  # The native executable must be able to read a workbook, although this one has no cards.
  rejected 'header|Line [0-9]' tomada card import statement.xlsx "${a[@]}"
  ok '' tomada company reconcile 1 statement.csv "${a[@]}"
  ok '' tomada company invoices 1 --issue --out invoices "${a[@]}"
  ok '%PDF' sh -c 'head -c 4 invoices/*.pdf'
  ok '' tomada company invoices 1 --out sheets --format xlsx "${a[@]}"
  ok 'PK' sh -c 'head -c 2 sheets/*-nota-fiscal.xlsx'
}

payments() {
  ok "$reference" tomada company payments "${b[@]}"
  ok 'pix' tomada company bank pix "$reference" --out pix.png "${b[@]}"
  ok "$reference" tomada company bank release "$reference" "${b[@]}"
  ok 'pay.xml' tomada company payments --pain001 pay.xml "${b[@]}"
  ok 'Received the details' tomada company bank partners "${b[@]}"
  ok 'TOMADA' tomada company bank files "${b[@]}"
  ok '' tomada company bank download "$(found 'TOMADA-\w+-\w{12}')" --out again.xml "${b[@]}"
  ok '' cmp pay.xml again.xml
  ok 'Recorded' tomada company report-payment "$reference" "${b[@]}"
  ok 'Recorded' tomada company deny-payment "$reference" --evidence pay.xml "${a[@]}"
  ok 'Recorded' tomada company withdraw-payment-report "$reference" "${b[@]}"
  rejected 'ayment' tomada company vote-payment "$reference" --paid "${c[@]}"
  ok 'You voted' tomada company vote-write-off "$reference" "${a[@]}"
  cat > bank.xml << END
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.054.001.04"><BkToCstmrDbtCdtNtfctn><Ntfctn>
<Id>1</Id><Acct><Id><IBAN>BR1500000000000010932840814P2</IBAN></Id></Acct>
<Ntry><Amt Ccy="BRL">$amount</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts>
<AcctSvcrRef>1</AcctSvcrRef></Ntry></Ntfctn></BkToCstmrDbtCdtNtfctn></Document>
END
  rejected 'needs review' tomada company bank import bank.xml "${a[@]}"
  rejected "$amount" tomada company bank review "${a[@]}"
  entry=$(found '\b[0-9a-f]{16}\b')
  ok '' tomada company bank dismiss "$entry" "${a[@]}"
  ok '' tomada company bank undo "$entry" "${a[@]}"
  ok 'Recorded' tomada company confirm-payment "$reference" "${a[@]}"
  ok 'Accepted' tomada company bank accept "$entry" "$reference" "${a[@]}"
  ok 'Nothing needs review' tomada company bank submit "${a[@]}"
}

audit() {
  local format mirror=(--mirror mirror) policy=(--policy mirror/policy)
  for format in csv jsonl parquet; do
    get "$explorer/v1/export/transactions.$format" > "export.$format"
  done
  get "$explorer/v1/trips/$trip/receipt?wait=10s" > receipt
  get "$explorer/v1/state?table=evse&key=br-aaa/posto-1-1&wait=10s" > state.json
  soon 'passed' tomada audit mirror "$explorer" --out mirror
  cp -r mirror copy
  ok 'passed' tomada audit fsck mirror --json fsck.json
  ok 'passed' tomada audit replay mirror
  ok 'passed' tomada audit verify-receipt receipt "${policy[@]}"
  ok 'passed' tomada audit verify-checkpoint mirror/checkpoint "${policy[@]}"
  ok 'passed' tomada audit verify-state state.json --table evse --key br-aaa/posto-1-1 \
    "${policy[@]}"
  ok 'passed' tomada audit compare mirror copy
  rejected 'vidence' tomada audit evidence tariff.json
  for format in csv jsonl parquet; do
    ok 'passed' tomada audit verify-export "export.$format" "${mirror[@]}"
  done
  ok 'br-' tomada audit explain 4 "${mirror[@]}"
  ok 'passed' tomada audit explain settlement 1 "${mirror[@]}"
  ok 'passed' tomada audit follow "$trip" "${mirror[@]}"
  ok 'reader.token' tomada audit token --out reader.token "${a[@]}"
  start follower tomada node --data follower --follow "$explorer" --listen 127.0.0.1:0
  soon 'Following' cat follower.log
  soon 'br-aaa' get "$(found 'explorer is at \K\S+')v1/network"
  stop follower
}

# Requests every public and control route that needs no parameter. None may fail on the server.
routes() {
  local path control token
  control=http://$(grep -oP '"control": *"\K[^"]+' aratu/endpoints.json)
  token=$(cat aratu/control.token)
  while read -r path; do
    ok '^[234]' status "$explorer$path"
  done < <(grep -oP '"\K/v1/[^"{ ]+(?=": *\{)' "$1/src/Server/PublicApi/openapi.json" \
    | grep -vE 'stream|/events$')
  while read -r path; do
    ok '^[234]' status -H "Authorization: Bearer $token" "$control$path"
  done < <(grep -oP '"\K/control/v1/[^"{ ]+(?=": *\{)' "$1/src/Server/Control/openapi.json")
  ok 'tomada_' get "http://$(grep -oP '"metrics": *"\K[^"]+' aratu/endpoints.json)/metrics"
  ok '<html' get "$explorer/"
}

staff() {
  ok 'http' tomada company open "${a[@]}"
  ok 'http' tomada staff invite ana@aratu.example --role operate "${a[@]}"
  ok 'money' tomada staff set-roles ana@aratu.example --role money "${a[@]}"
  ok 'ana@' tomada staff list --json "${a[@]}"
  ok '' tomada staff sign-ins "${a[@]}"
  rejected 'No sign-in' tomada staff sign-out ana@aratu.example "${a[@]}"
  ok '' tomada staff confirm "${a[@]}"
  ok '' tomada staff remove ana@aratu.example "${a[@]}"
  ok '' tomada token create billing --role money "${a[@]}"
  ok 'billing' tomada token list "${a[@]}"
  ok 'billing' tomada token revoke billing "${a[@]}"
  ok 'ana@' tomada staff log --json "${a[@]}"
}

devices() {
  ok '[0-9a-f]{64}' tomada device enrol car/rui "${a[@]}"
  ok 'CERTIFICATE' tomada device authority "${a[@]}"
  ok 'rui' tomada device list "${a[@]}"
  ok 'rui' tomada device revoke car/rui "${a[@]}"
  ok 'rui' tomada device erase car/rui "${a[@]}"
  stop station
  ok '' tomada company publish feed --stations simulated --price 1.99 --yes "${a[@]}"
}

# A trace shows only the messages that follow its start.
trace_something() { tomada ocpp unlock "$@" --plug 1 > /dev/null && cat trace.log; }

ocpp() {
  local on=(ALP-1 "${a[@]}")
  ok '[0-9a-f]{64}' tomada ocpp key "${on[@]}"
  ok 'ALP-1' tomada ocpp add "${on[@]}" --evse br-aaa/posto-1-1 --no-password
  start gateway tomada ocpp --config aratu/ocpp/gateway.json --trace ALP-1
  soon '"event":"Listening"' cat gateway.log
  start charger tomada ocpp simulate --config aratu/ocpp/gateway.json
  soon '"event":"StatusChanged"' cat gateway.log
  ok 'ALP-1' tomada ocpp list --json chargers.json "${a[@]}"
  ok '' tomada ocpp set-config "${on[@]}" MeterValueSampleInterval 30
  # The simulated station keeps no settings.
  rejected 'UnknownKey' tomada ocpp get-config "${on[@]}" MeterValueSampleInterval
  ok 'Accepted' tomada ocpp send ClearCache --station ALP-1 --payload '{}' "${a[@]}"
  ok '' tomada ocpp free-charging "${on[@]}" on
  ok '' tomada ocpp start "${on[@]}" --plug 1 --free
  rejected 'ALP-1' tomada ocpp stop "${on[@]}" --plug 1
  ok '' tomada ocpp unlock "${on[@]}" --plug 1
  ok '' tomada ocpp set-availability "${on[@]}" inoperative --plug 1
  ok '' tomada ocpp update-firmware "${on[@]}" "$explorer/firmware" --no-wait
  ok '' tomada ocpp get-diagnostics "${on[@]}" "$explorer/logs" --no-wait
  ok '' tomada ocpp set-power-limit br-aaa/posto-1 --kw 100 --amps 160 "${a[@]}"
  ok '100' tomada ocpp power-limits --json limits.json "${a[@]}"
  ok '' tomada ocpp remove-power-limit br-aaa/posto-1 "${a[@]}"
  start trace tomada ocpp trace "${on[@]}"
  soon '\[3,' trace_something "${on[@]}"
  ok '' tomada ocpp reset "${on[@]}"
  stop trace charger gateway
  ok 'ALP-1' tomada ocpp remove "${on[@]}"
  rejected 'posto-1-1' tomada company free-evse posto-1-1 "${a[@]}"
  ok 'Recorded' tomada company withdraw-evse posto-1-1 "${a[@]}"
  ok 'Recorded' tomada company retire evse uy-2051 "${a[@]}"
}

ocpi() {
  ok 'http' tomada ocpi listen "${c[@]}"
  rejected 'Cannot write' tomada ocpi add main --party BR-CCC --token-file no/such "${c[@]}"
  ok 'http' tomada ocpi add main --party BR-CCC --token-file token-a "${c[@]}"
  start backend tomada ocpi simulate --party BR-CCC --token-file token-a \
    --url "$(found 'http://\S+versions')"
  soon 'main: online' tomada ocpi list "${c[@]}"
  soon 'EVSE' tomada company list "${c[@]}"
  ok '\{' tomada ocpi check main --json "${c[@]}"
  ok 'main' tomada ocpi set main --send-nulls "${c[@]}"
  rejected 'no roaming partner' tomada ocpi tax main FR-ABC --treatment charged "${c[@]}"
  ok 'credentials' tomada ocpi trace main --bodies "${c[@]}"
  ok '' tomada ocpi problems --json "${c[@]}"
  rejected '999' tomada ocpi resolve dismiss 999 "${c[@]}"
  ok 'main' tomada ocpi renew main "${c[@]}"
  ok 'main' tomada ocpi remove main --force "${c[@]}"
  stop backend
}

keys() {
  ok 'voting' tomada keys show "${c[@]}"
  ok 'applied' tomada keys rotate voting "${c[@]}"
  ok '' tomada keys create-recovery-key --out caju.recovery "${c[@]}"
  ok '' tomada keys cancel "${c[@]}"
  ok 'applied' tomada network rotate-key tls "${c[@]}"
  soon 'RUNNING' tomada network status "${c[@]}"
  stop caju
  ok 'approve-keys' tomada keys replace "${c[@]}"
  request=$(found 'tomada-keys\S+') key=$(found '\b[0-9a-f]{64}\b')
  ok '' tomada network approve-keys "$request" --identity-key "$key" "${a[@]}"
  ok '' tomada network approve-keys "$request" --identity-key "$key" "${b[@]}"
  ok '' tomada keys switch "${c[@]}"
  start caju tomada node "${c[@]}"
  soon 'reachable br-bbb, br-ccc' tomada network status "${a[@]}"
}

membership() {
  start dende tomada node "${d[@]}"
  soon 'MUST_JOIN' tomada network status "${d[@]}"
  ok '' tomada network abandon "${d[@]}"
  ok '' tomada network join "$(tomada network invite "${a[@]}" 2> /dev/null)" "${d[@]}"
  soon '' tomada network replace br-ccc --with br-ddd "${a[@]}"
  ok 'br-ddd' tomada network proposals "${a[@]}"
  ok '' tomada network approve br-ddd "${a[@]}"
  ok '' tomada network suspend br-ccc --reason test "${a[@]}"
  ok '' tomada network remove br-ccc --reason test "${b[@]}"
  rejected 'did not finish' tomada network recover --timeout 5 "${a[@]}"
  stop dende
  ok 'stations' tomada fleet --stations 2 --cars 0 --for 3 --json fleet.json "${b[@]}"
}

operations() {
  echo 'a long passphrase for the test' > passphrase
  local secret=(--passphrase-file passphrase)
  matches '0|1' 'chain' tomada doctor --chain --bundle bundle.zip "${a[@]}" || report chain doctor
  ok 'aratu.backup' tomada backup --out aratu.backup "${secret[@]}" "${a[@]}"
  ok 'br-aaa' tomada backup verify aratu.backup "${secret[@]}"
  ok 'rehearsal passed' tomada restore aratu.backup --rehearse "${secret[@]}"
  rejected '"directory":null' tomada backup shipping --json "${a[@]}"
  ok 'standby' tomada standby create aratu.backup "${secret[@]}" --data second
  rejected 'standby' tomada standby status "${a[@]}"
  rejected 'standby' tomada promote "${a[@]}"
  stop aratu
  ok '' tomada rebuild "${a[@]}"
  ok '"outcome":"healthy"' tomada recover --json --backup aratu.backup "${secret[@]}" "${a[@]}"
  ok '' tomada restore aratu.backup --replace --review "${secret[@]}" "${a[@]}"
  start aratu tomada node "${a[@]}"
  soon '\{' tomada restore status --json "${a[@]}"
  ok '' tomada restore confirm --all "${a[@]}"
  soon 'applied' tomada network leave "${c[@]}"
  stop aratu baoba caju
  rejected 'No device key is missing' tomada device reset-keys "${b[@]}"
  ok 'mosquitto' tomada broker mosquitto-conf "${b[@]}"
}

demos() {
  ok '' tomada demo --once --ocpp --ocpi
  start play tomada play < <(echo quit)
  ok '' wait "${running[play]}"
}

for part in ${TOMADA_PARTS:-without_a_node set_up_in_the_browser create_network publish cards \
  charge sessions disputes statements payments audit routes staff devices ocpp ocpi keys \
  membership operations demos}; do
  echo "$part, after $SECONDS s"
  "$part" "$1"
done
rejected '' grep -E 'NotSupportedException|Missing\w+Exception|TypeInit|DllNotFound' -- *.log
echo "$failures failed"
[ "$failures" -eq 0 ]
