import {deflateRawSync} from 'node:zlib'
import test from 'ava'
import {diffLines, diffRecordings, formatDiffReport} from './diff.ts'
import {parseHtmlForms, parseHtmlLinks} from './html.ts'
import {collectShortCodePrefixes, normaliseResponse} from './normalise.ts'
import type {Recording} from './recorder.ts'
import {createRouteMatcher, maskUrlVariables} from './routes.ts'

const one = '01M4D8RKW0ABCDEFGHJKMN0001'
const two = '01M4D8RKW0ABCDEFGHJKMN0002'
const ofOtherRun = '01M4D8RKW0ZYXWVTSRQP987654'

const answer = (body: string, type = 'text/html', status = 200) => `status: ${status}\ncontent-type: ${type}\n\n${body}`
const bodyOf = (text: string) => normaliseResponse(text, collectShortCodePrefixes([one])).slice(3)

function recording(texts: Record<string, string>): Recording {
  const entry = (text: string) => ({
    route: 'GET /orders',
    address: '/orders',
    status: 200,
    packed: deflateRawSync(text),
  })
  return {entries: new Map(Object.entries(texts).map(([key, text]) => [key, entry(text)])), routes: [], unreached: []}
}

test('normalising replaces IDs and their short codes with numbered placeholders, even inside an encoded URL', (t) => {
  t.deepEqual(bodyOf(answer(`/a/${one} ?to=%2F${two} ${one} JKMN0002`)), ['/a/{id1} ?to=%2F{id2} {id1} {code2}'])
})

test('normalising a list cursor masks its ID and keeps its date', (t) => {
  const cursor = Buffer.from(`2029-10-01${one}NAME`).toString('base64url')
  t.deepEqual(bodyOf(answer(`?after=${cursor}`)), ['?after="2029-10-01{id}NAME"'])
})

test('normalising leaves dates, times, amounts and national ID numbers unchanged', (t) => {
  const text = '2027-01-15T03:00:00.000Z 15 ม.ค. 2570 10:00 น. 1,250.00 25700115 9490511918381'
  t.deepEqual(bodyOf(answer(text)), [text])
})

test('comparing JSON ignores the order of keys, but not the order of array items', (t) => {
  const lines = (body: string) => normaliseResponse(answer(body, 'application/json'), new Set())
  t.deepEqual(diffLines(lines('{"a":1,"b":[]}'), lines('{"b":[],"a":1}')), [])
  t.notDeepEqual(diffLines(lines('[1,2]'), lines('[2,1]')), [])
  t.deepEqual(diffLines(lines('{"a":[]}'), lines('{"a":null}')), ['- .a: []', '+ .a: null'])
})

test('two responses are reported as different when a link points to a different record, even though IDs are masked', (t) => {
  t.notDeepEqual(diffLines(bodyOf(answer(`a\n${one}\n${one}`)), bodyOf(answer(`a\n${one}\n${two}`))), [])
})

test('recordings that differ only in ids and indentation have no differences', (t) => {
  const found = diffRecordings(recording({a: answer(`<p>\n${one}`)}), recording({a: answer(`<p>\n\n  ${ofOtherRun}`)}))
  t.is(formatDiffReport(found), 'No differences.\n')
})

test('changed text, a changed status and a missing page are reported under their route', (t) => {
  const page = answer('<h1>Orders')
  const renamed = answer('<h1>Decrees')
  const before = recording({admin: page, governor: page, clerk: page, member: page})
  const after = recording({admin: renamed, governor: renamed, clerk: answer('Not found', 'text/html', 404)})
  t.deepEqual(formatDiffReport(diffRecordings(before, after)).split('\n'), [
    'GET /orders',
    ...['  admin, and 1 more', '    - <h1>Orders', '    + <h1>Decrees'],
    ...['  clerk', '    - status: 200', '    + status: 404'],
    ...['  member', '    - asked only before'],
    ...['', '4 answers differ, on 1 route.', ''],
  ])
})

test('a URL is matched to its route, and is reduced to a pattern with placeholders for its IDs and numbers', (t) => {
  const routeOf = createRouteMatcher(['/orders/{id}', '/orders/new'])
  t.deepEqual([`/orders/${one}?tab=1`, '/orders/new'].map(routeOf), ['/orders/{id}', '/orders/new'])
  t.is(maskUrlVariables(`/orders/${one}/2570/sign?to=${two}&as=word`), '/orders/{id}/{n}/sign?as&to')
})

test('a document’s verification code is masked in its URL, because the code depends on a random key', (t) => {
  t.is(maskUrlVariables('/verify/J8sfjtLACoxtBmgYt2qTx7M8ESX1uAUC-v-0cAWA'), '/verify/{token}')
})

test('normalising a form’s baseline masks its hashes and keeps its version and number of fields', (t) => {
  t.deepEqual(bodyOf(answer(`name="baseline" value="3.${'aB-_09'.repeat(4)}"`)), [
    'name="baseline" value="3.{2 fields}"',
  ])
})

test('links and form fields are parsed from HTML as a browser would parse them', (t) => {
  t.deepEqual(parseHtmlLinks('<a href="#top"></a><a href="/print?as&#x3D;word&amp;b">'), ['/print?as=word&b'])
  const [form] = parseHtmlForms(
    `<form method="post"><input type="hidden" name="version" value="2"><input type="checkbox" name="off" value="yes">
    <select name="unit"><option value="a">A</option><option value="b" selected>B</option></select>
    <textarea name="note">\nA &amp; B</textarea><button name="do" value="save"></button><button name="do"></button></form>`,
    '/orders/new',
  )
  t.is(form?.action, '/orders/new')
  t.deepEqual(
    form?.fields.map(({name, value}) => `${name}=${value}`),
    ['version=2', 'unit=b', 'note=A & B', 'do=save'],
  )
})
