import {execFile} from 'node:child_process'
import {promisify} from 'node:util'
import test, {type ExecutionContext} from 'ava'
import {newId, pluckIds, readText} from '#lib'
import {findChoice} from '#services/api/read-request.ts'
import {serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {newOfficialInput} from '../../support/modules/personnel/official-form.ts'
import {fakeNationalId} from '../../support/modules/personnel/personnel-file.ts'
import {signedInClient} from '../../support/people.ts'
import {answerAll, createApiClient} from '../../support/services/tokens.ts'
import {isWindows} from '../../support/system/folder.ts'
import {findInstalledProgram} from '../../support/system/installed.ts'

const once = onceOf(test)
const officials = '/personnel/officials'

async function openOffice(t: ExecutionContext) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const hr = await signedInClient(deps, nobody, 'hr-head')
  const {secret, get, post, postJson} = await createApiClient(hr, {areas: ['personnel']})
  const {unitId} = (await get(officials)).json().items[0]
  const find = (positionNumber: string) =>
    deps.db.selectFrom('official').selectAll().where('positionNumber', '=', positionNumber).execute()
  const input = newOfficialInput(8901, unitId)
  async function add(fields: object = {}) {
    const {id} = (
      await postJson(officials, {...input, phone: '042-111-111', email: 'a@office.example', ...fields})
    ).json()
    const correct = (fields: object, query = '') =>
      postJson(`${officials}/${id}/correction${query}`, {reason: 'พิมพ์ผิด', ...fields})
    return {id, correct}
  }
  return {deps, hr, secret, get, post, postJson, find, input, add}
}

const errorsOf = ({status, json}: {status: number; json(): {error?: {fields: Record<string, string>}}}) => ({
  status,
  ...json().error?.fields,
})

once(
  'unknown fields are refused with the nearest name, together with the other errors, and nothing is stored',
  async (t) => {
    const {post, postJson, find, input} = await openOffice(t)
    const sent = {...input, salry: '30000', constructor: 'x', birthDate: 'เมื่อวาน', email: 'no address'}
    const refused = (await postJson(`${officials}?lang=en`, sent)).json().error.fields
    t.deepEqual(Object.keys(refused).sort(), ['birthDate', 'constructor', 'email', 'salry'])
    t.is(refused.salry, 'This name is unknown. Did you mean “salary”?')
    t.like(errorsOf(await post(officials, {...input, salry: '30000'})), {status: 422})
    t.deepEqual(await find('9901'), [])
    const saved = await post(officials, input)
    t.deepEqual([saved.status, saved.location], [201, `${officials}/${saved.json().id}`])
  },
)

once('a value of the wrong type is refused at its field', async (t) => {
  const {add, find} = await openOffice(t)
  const {correct} = await add()
  const before = await find('9901')
  const wrong = {
    phone: {a: 1},
    email: ['a', 'b'],
    salary: true,
    probationExtended: 'perhaps',
    answers: [1],
    version: 'x',
  }
  for (const [field, value] of Object.entries({...wrong, submission: 'abc', firstName: null, status: ''})) {
    const {status, json} = await correct({education: 'ปริญญาตรี', [field]: value})
    t.deepEqual([status, Object.keys(json().error.fields)], [422, [field]])
  }
  t.deepEqual(await find('9901'), before)
})

once('an omitted field keeps its value, and null clears it', async (t) => {
  const {add, find} = await openOffice(t)
  const {correct} = await add({sex: 'หญิง', onProbationSince: '2026-10-01', probationExtended: true})
  const [before] = await find('9901')
  t.like((await correct({phone: '042-111-222'}, '?card=contact')).json(), {phone: '042-111-222'})
  const [after] = await find('9901')
  t.deepEqual(after, {...before, phone: '042-111-222', version: 2, changedAt: after?.changedAt})
  t.is((await correct({phon: '042-111-333'})).status, 422)
  t.like((await correct({email: null})).json(), {phone: '042-111-222', email: null})
})

once('a field that the form would ignore is refused', async (t) => {
  const {add, find, postJson, input} = await openOffice(t)
  t.deepEqual(Object.keys((await postJson(officials, {...input, version: 1})).json().error.fields), ['version'])
  const {correct} = await add()
  const refusedAt = async (...sent: Parameters<typeof correct>) =>
    Object.keys((await correct(...sent)).json().error.fields)
  t.true((await refusedAt({phone: '042-111-222', salary: 26000}, '?card=contact')).includes('salary'))
  t.deepEqual(await refusedAt({phone: '042-111-222', salarySince: '2026-10-01'}), ['salarySince'])
  t.like((await find('9901'))[0], {phone: '042-111-111', salary: 25_470_00})
  t.is((await correct({salary: 26000, salaryManner: 'change', salarySince: '2026-10-01'})).json().salary, 26000)
})

once('a program gets the questions that a person gets, all at once, and answers each by its id', async (t) => {
  const {postJson, add, find, input} = await openOffice(t)
  await add()
  const namesake = {...input, nationalId: fakeNationalId(8902), positionNumber: '9902', salary: 5000}
  const asked = await postJson(officials, namesake)
  t.like(asked.json().error.questions, {length: 2, 0: {field: 'salary', choices: ['yes']}, 1: {field: 'surname'}})
  const answers = answerAll(asked)
  const [first = ''] = Object.keys(answers)
  const statusOf = async (fields: object) => (await postJson(officials, {...namesake, ...fields})).status
  t.is(await statusOf({answers: {[first]: 'yes'}}), 409)
  t.is(await statusOf({answers: {...answers, [first]: 'no'}}), 409)
  t.is(await statusOf({answers, salary: 500}), 409, 'an answer does not cover another value')
  t.is(await statusOf({unusualConfirmed: true}), 409, 'the field for the salary does not confirm a namesake')
  t.is(await statusOf({answers, salry: 1}), 422)
  t.deepEqual(await find('9902'), [])
  t.is(await statusOf({answers: {...answers, [first]: undefined}, unusualConfirmed: true}), 201)
})

once(
  'a repeated submission takes effect once, and an outdated version is refused unless its baseline merges',
  async (t) => {
    const {get, postJson, input, find} = await openOffice(t)
    const sent = {...input, submission: newId()}
    const {id} = (await postJson(officials, sent)).json()
    t.like((await postJson(officials, {...sent, firstName: 'อื่น'})).json(), {id, firstName: input.firstName})
    const path = `${officials}/${id}/correction`
    const {list, version, baseline} = (await get(path)).json().form
    const shown = Object.fromEntries(list.map(({name, value}: {name: string; value: string}) => [name, value]))
    t.is((await postJson(path, {email: 'b@office.example', reason: 'เพิ่ม'})).status, 200)
    const change = {...shown, version, phone: '042-111-222', reason: 'เพิ่ม'}
    t.is((await postJson(path, change)).status, 409)
    t.is((await postJson(path, {...change, baseline})).status, 200)
    t.like(await find('9901'), {length: 1, 0: {phone: '042-111-222', email: 'b@office.example'}})
  },
)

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
  t.deepEqual(errorsOf(await post(`${officials}?lang=en`, {...english, status: 'At wrok', unitId: `${unit}s`})), {
    status: 'This value is unknown. Did you mean “At work”?',
    unitId: `This value is unknown. Did you mean “${unit}”?`,
  })
  t.is((await post(officials, english)).status, 201)
  const {personnelType, positionType, positionLevel, status, unitId} = input
  t.like((await find('9901'))[0], {personnelType, positionType, positionLevel, status, unitId, education: 'At work'})
})

once('a choice that decides which fields a form has can be sent as its English label', async (t) => {
  const {get, post, input} = await openOffice(t)
  const {id} = (await post(officials, input)).json()
  const order = {kind: 'Resignation', officialId: id, subject: 'ให้ลาออกจากราชการ', effectiveOn: '2027-03-01'}
  const saved = await post('/personnel/orders', {...order, preamble: 'ด้วยมีผู้ขอลาออก', cites: 'มาตรา 109'})
  t.is(saved.status, 201, saved.text)
  t.is((await get(`/personnel/orders?official=${id}`)).json().total, 1)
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
    const choices = listShownChoices((await person.get(`${path}?panel=filters&lang=en`)).text)
    t.true(choices.length > 0, path)
    for (const {name, value, label} of choices) {
      const rows = async (text: string) =>
        (await program.get(`${path}?${new URLSearchParams({[name]: text})}`)).json().items
      const [byLabel, byValue] = [await rows(label), await rows(value)]
      if (!byLabel || String(pluckIds(byLabel)) !== String(pluckIds(byValue ?? [])))
        wrong.push(`${path}?${name}=${label}`)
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
    ['Other', 'a', ' done '].map((text) => findChoice(options, text)),
    [null, 'a', 'd'],
  )
})

// Skipped on Windows, where jq ends its lines with CRLF.
if (!isWindows && ['sh', 'curl', 'jq'].every(findInstalledProgram))
  once(
    'the manual’s example of a write adds an official, corrects a telephone number and prints the name',
    async (t) => {
      const {hr, secret, find} = await openOffice(t)
      const [, script = ''] = /## A write\n.+?```sh\n(.+?)```/s.exec(readText('docs/developing/api.md')) ?? []
      const env = {PATH: process.env.PATH, MUKDA_URL: hr.url, MUKDA_TOKEN: secret}
      t.is((await promisify(execFile)('sh', ['-ec', script], {env})).stdout, 'นางสมศรี ใจดี\n')
      t.like((await find('9901'))[0], {positionLevel: 'ชำนาญการ', salary: 30_000_00, phone: '042-000-111'})
    },
  )
