import {execFile} from 'node:child_process'
import {promisify} from 'node:util'
import test, {type ExecutionContext} from 'ava'
import {newId, pluckIds, readText} from '#lib'
import {resolveEnglishLabel} from '#web'
import {serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {newOfficialInput} from '../../support/modules/personnel/official-form.ts'
import {signedInClient} from '../../support/people.ts'
import {createApiClient} from '../../support/services/tokens.ts'
import {isWindows} from '../../support/system/folder.ts'
import {findInstalledProgram} from '../../support/system/installed.ts'

const once = onceOf(test)
const officials = '/personnel/officials'

async function openOffice(t: ExecutionContext) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const hr = await signedInClient(deps, nobody, 'hr-head')
  const {secret, get} = await createApiClient(hr, {areas: ['personnel']})
  const post = (path: string, fields: Record<string, string>, prefer = '') =>
    nobody.post(path, fields, {authorization: `Bearer ${secret}`, prefer})
  const {unitId} = (await get(officials)).json().items[0]
  const find = (positionNumber: string) =>
    deps.db.selectFrom('official').selectAll().where('positionNumber', '=', positionNumber).execute()
  return {deps, hr, secret, get, post, find, input: newOfficialInput(8901, unitId)}
}

once('a misspelt field is ignored and named in the answer, also beside other errors', async (t) => {
  const {post, input} = await openOffice(t)
  const refused = await post(officials, {...input, salry: '30000', firstName: ''})
  t.like(refused.json(), {ignoredFields: ['salry']})
  t.deepEqual(Object.keys(refused.json().error.fields), ['firstName'])
  const saved = await post(officials, {...input, salry: '30000'}, 'handling=lenient')
  t.deepEqual([saved.status, saved.json().ignoredFields], [201, ['salry']])
  t.is(saved.headers.get('Preference-Applied'), null)
})

once('strict handling refuses unknown fields together with the other errors, and stores nothing', async (t) => {
  const {post, find, input} = await openOffice(t)
  for (const prefer of ['handling=strict', 'return=minimal, Handling = "strict"; x=1']) {
    const refused = await post(officials, {...input, salry: '30000', constructor: 'x'}, prefer)
    t.deepEqual([refused.status, Object.keys(refused.json().error.fields)], [422, ['salry', 'constructor']], prefer)
  }
  const both = await post(officials, {...input, salry: '30000', firstName: ''}, 'handling=strict')
  t.deepEqual(Object.keys(both.json().error.fields), ['firstName', 'salry'])
  t.deepEqual(await find('9901'), [])
  const saved = await post(officials, input, 'handling=strict')
  t.deepEqual([saved.status, saved.json().ignoredFields], [201, undefined])
  t.is(saved.headers.get('Preference-Applied'), 'handling=strict')
  t.is((await find('9901')).length, 1)
})

once('a correction of one card names the fields of other cards as ignored', async (t) => {
  const {post, find, input} = await openOffice(t)
  const {id} = (await post(officials, input)).json()
  const change = {version: String((await find('9901'))[0]?.version), phone: '042-111-222', reason: 'พิมพ์ผิด'}
  const saved = await post(`${officials}/${id}/correction?card=contact`, {...change, salary: '30000'})
  t.deepEqual([saved.status, saved.json().ignoredFields], [200, ['salary']])
  t.like((await find('9901'))[0], {phone: '042-111-222', salary: 25_470_00})
})

once('a choice can be sent as the label of the English page, and another word is refused', async (t) => {
  const {hr, post, find, input} = await openOffice(t)
  const page = (await hr.get(`${officials}/new?lang=en`)).text
  const unit = new RegExp(`value="${input.unitId}"[^>]*>\\s*([^<]+?)\\s*<`).exec(page)?.[1] ?? ''
  t.regex(unit, /^[A-Z][ -~]+$/)
  const english = {
    ...input,
    sex: 'Female',
    personnelType: 'civil official',
    positionType: 'Knowledge worker',
    positionLevel: 'Professional (Knowledge worker)',
    status: 'At work',
    unitId: unit,
    education: 'At work',
  }
  const refused = await post(officials, {...english, status: 'Working'})
  t.deepEqual(Object.keys(refused.json().error.fields), ['status'])
  t.is((await post(officials, english)).status, 201)
  const {personnelType, positionType, positionLevel, status, unitId} = input
  t.like((await find('9901'))[0], {personnelType, positionType, positionLevel, status, unitId, education: 'At work'})
})

once('a choice that decides which fields a form has can be sent as its English label', async (t) => {
  const {get, post, input} = await openOffice(t)
  const {id} = (await post(officials, input)).json()
  const order = {kind: 'Resignation', officialId: id, subject: 'ให้ลาออกจากราชการ', effectiveOn: '2027-03-01'}
  const saved = await post('/personnel/orders', {...order, preamble: 'ด้วยมีผู้ขอลาออก', cites: 'มาตรา 109'})
  t.deepEqual([saved.status, saved.json().ignoredFields], [201, undefined], saved.text)
  t.is((await get(`/personnel/orders?official=${id}`)).json().total, 1)
})

once('a `submission` that is not a ULID is named as ignored', async (t) => {
  const {post, input} = await openOffice(t)
  t.is((await post(officials, {...input, submission: 'abc'}, 'handling=strict')).status, 422)
  t.is((await post(officials, {...input, submission: newId()}, 'handling=strict')).status, 201)
})

/** The described lists that have drop-down filters. */
const listReaders = {
  '/personnel/officials': 'hr-head',
  '/personnel/positions': 'hr-head',
  '/personnel/orders': 'hr-head',
  '/compliance/results': 'hr-head',
  '/audit/findings': 'chief-auditor',
  '/damrongtham/matters': 'centre-head',
}

/** Reads the first choices of each filter from the English page. */
const listShownChoices = (html: string) =>
  [...html.matchAll(/<select[^>]* name="(\w+)".*?<\/select>/gs)].flatMap(([select, name = '']) =>
    [...select.matchAll(/<option value="([^"]+)"[^>]*>\s*([A-Z][^<&]*?)\s*</g)]
      .slice(0, 3)
      .map(([, value = '', label = '']) => ({name, value, label})),
  )

once('the filters of each described list give the same rows for a label as for its value', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const wrong: string[] = []
  for (const [path, account] of Object.entries(listReaders)) {
    const person = await signedInClient(deps, nobody, account)
    const program = await createApiClient(person, {access: 'read'})
    const filters = await person.get(`${path}/filters?lang=en`)
    const choices = listShownChoices(filters.status === 200 ? filters.text : (await person.get(`${path}?lang=en`)).text)
    t.true(choices.length > 0, path)
    for (const {name, value, label} of choices) {
      const rows = async (text: string) =>
        pluckIds((await program.get(`${path}?${new URLSearchParams({[name]: text})}`)).json().items)
      if (String(await rows(label)) !== String(await rows(value))) wrong.push(`${path}?${name}=${label}`)
    }
  }
  t.deepEqual(wrong, [])
})

test('a label that two choices share stays unresolved, and a value is never taken for a label', (t) => {
  const options = [
    {value: 'a', label: 'Other'},
    {value: 'b', label: 'Other'},
    {value: 'c', label: 'A'},
    {value: 'd', label: 'Done'},
  ]
  t.deepEqual(
    ['Other', 'a', ' done '].map((text) => resolveEnglishLabel(options, text)),
    ['Other', 'a', 'd'],
  )
})

// Skipped on Windows, where jq ends its lines with CRLF.
if (!isWindows && ['sh', 'curl', 'jq'].every(findInstalledProgram))
  once('the manual’s example of a write adds an official and corrects a telephone number', async (t) => {
    const {hr, secret, find} = await openOffice(t)
    const [, script = ''] = /## A write\n.+?```sh\n(.+?)```/s.exec(readText('docs/developing/api.md')) ?? []
    const env = {PATH: process.env.PATH, MUKDA_URL: hr.url, MUKDA_TOKEN: secret}
    await promisify(execFile)('sh', ['-ec', script], {env})
    t.like((await find('9901'))[0], {positionLevel: 'ชำนาญการ', salary: 30_000_00, phone: '042-000-111'})
  })
