import {randomBytes} from 'node:crypto'
import test, {type ExecutionContext} from 'ava'
import {officialRuleSubject} from '#modules/personnel/facts.ts'
import {officialSubjectDefinition} from '#modules/personnel/official/rule-subject/rule-subject.ts'
import {calculateRetirementDate} from '#modules/personnel/retirement/retirement.ts'
import {addDays} from '#thai'
import {serve, testDeps} from '../../../../support/app.ts'
import {countQueries} from '../../../../support/databases/queries.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'
import {fakeNationalId, treasuryOfficeName} from '../../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../../support/people.ts'

async function register(t: ExecutionContext, count: number) {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const people = []
  for (let number = 1; number <= count; number += 1)
    people.push(await insertOfficialFromForm(deps, number, id(treasuryOfficeName)))
  return {deps, people, unitId: id(treasuryOfficeName)}
}

test('the data passed to compliance rules has null for an official’s empty fields, but omits `absenceExcused` while it is unknown', async (t) => {
  const {deps, people, unitId} = await register(t, 1)
  const [row] = people
  t.deepEqual(await officialRuleSubject.facts(deps, {ids: [row?.id ?? '']}), [
    {
      id: row?.id ?? '',
      label: 'นายสมชาย ใจดี',
      unitId,
      facts: {
        nationalId: fakeNationalId(1),
        birthDate: '1988-03-05',
        retiresOn: calculateRetirementDate('1988-03-05', 60),
        personnelType: 'ข้าราชการ',
        positionType: 'วิชาการ',
        positionLevel: 'ชำนาญการ',
        onProbationSince: null,
        probationEvaluations: 0,
        probationExtended: false,
        probationExtendedAgain: false,
        absentSince: null,
        disciplinaryCaseOpenedOn: null,
      },
    },
  ])
  await deps.db
    .updateTable('official')
    .set({
      absentSince: '2027-01-04',
      absenceExcused: 0,
      noDisciplinaryCase: 1,
      positionType: null,
      probationExtended: 1,
    })
    .execute()
  const [again] = await officialRuleSubject.facts(deps, {ids: [row?.id ?? '']})
  t.like(again?.facts, {absentSince: '2027-01-04', absenceExcused: false, positionType: null, probationExtended: true})
})

test('compliance data is loaded with one query per batch, and covers each serving official once and nobody who has left', async (t) => {
  const {deps, people} = await register(t, 7)
  await deps.db
    .updateTable('official')
    .set({status: 'พ้นจากราชการ'})
    .where('id', '=', people[3]?.id ?? '')
    .execute()
  const expected = people
    .map(({id}) => id)
    .filter((id) => id !== people[3]?.id)
    .sort()
  const queries = countQueries(deps)
  const found: string[] = []
  for (let after: string | null = null; ;) {
    const piece = await officialRuleSubject.facts(deps, {after, limit: 3})
    found.push(...piece.map(({id}) => id))
    if (piece.length < 3) break
    after = piece.at(-1)?.id ?? null
  }
  t.deepEqual(found, expected)
  t.is(queries.count(), 3)
  const named = await officialRuleSubject.facts(deps, {ids: people.map(({id}) => id)})
  t.deepEqual(named.map(({id}) => id).sort(), expected)
})

test('a national ID encrypted with a lost key is treated as unknown, and breaks neither the check nor the page', async (t) => {
  const {deps, people, unitId} = await register(t, 1)
  const lost = {...deps, keys: {...deps.keys, field: randomBytes(32)}}
  const [judged] = await officialRuleSubject.facts(lost, {ids: [people[0]?.id ?? '']})
  t.false('nationalId' in (judged?.facts ?? {}))
  t.is(judged?.facts.birthDate, '1988-03-05')
  const {cookie} = await createTestPerson(lost, {roles: ['hr-officer'], unitId})
  const client = (await serve(t, lost)).as(cookie)
  const page = await client.get(`/personnel/officials/${people[0]?.id}`)
  t.is(page.status, 200)
  t.true(page.text.includes('ระบบแสดงเลขนี้ไม่ได้'))
  t.is((await client.get(`/personnel/officials/${people[0]?.id}/correction`)).status, 200)
  t.is((await client.post(`/personnel/officials/${people[0]?.id}/revelation`)).status, 409)
})

test('every value that a compliance rule can report as missing links to its field in the official’s correction form', async (t) => {
  const {deps, people, unitId} = await register(t, 1)
  const {cookie, caller} = await createTestPerson(deps, {roles: ['hr-officer'], unitId})
  const client = (await serve(t, deps)).as(cookie)
  const context = {deps, caller, unitId, ruleId: 'office/own-rule', occurrence: '', isPast: false}
  for (const fact of Object.keys(officialSubjectDefinition.facts).filter(
    (name) => !officialSubjectDefinition.facts[name]?.ofOccurrence,
  )) {
    const link = await officialRuleSubject.mend(people[0]?.id ?? '', fact, context)
    const [path = '', place = ''] = (typeof link === 'string' ? link : link && 'href' in link ? link.href : '').split(
      '#',
    )
    const form = await client.get(path)
    t.is(form.status, 200)
    t.true(form.text.includes(`id="${place}"`), fact)
  }
})

test('compliance rules receive the retirement date that the personnel register calculates from the birth date', async (t) => {
  const {deps, unitId} = await register(t, 0)
  for (let number = 1; number <= 4; number += 1) {
    const birth = addDays('1967-09-30', number)
    const row = await insertOfficialFromForm(deps, number, unitId, {birthDate: birth, enteredOn: '1990-01-01'})
    const [judged] = await officialRuleSubject.facts(deps, {ids: [row.id]})
    t.is(judged?.facts.retiresOn, number === 1 ? '2027-10-01' : '2028-10-01', birth)
  }
})
