import test from 'ava'
import {
  awaitsGovernorDecision,
  determineProceedingsBasis,
  isCorruptionCase,
  isSeriousOffence,
  needsSubcommissionResolution,
} from '#modules/integrity/branch/basis.ts'
import {lockDocket} from '#modules/integrity/docket/lock.ts'
import {addDays} from '#thai'
import {
  listNextStepKinds,
  listOfferedStepKinds,
  provincialPositionInput,
  setUpComplaintScreeningOffice,
  stringifyDocketPanels,
} from '../../../support/modules/audit/triage.ts'
import {listInvalidFields} from '../../../support/modules/integrity/dockets.ts'

type Office = Awaited<ReturnType<typeof setUpComplaintScreeningOffice>>

const text = 'ตามเอกสาร'
const finding = {finder: 'nacc', offence: 'corruption', letter: 'ปช 0026/1', words: text}
const serious = {grounds: 'serious', corruption: false} as const
const away = {...provincialPositionInput, administration: 'elsewhere', commander: 'ผู้ว่าราชการจังหวัดนครพนม'}

/**
 * Summarises the case of the first accused as a string for assertions: the legal basis, then the name of each check
 * that returns true. An example is "pacc awaitsDecision".
 */
async function basisIn({bySystem}: Office, {id}: {id: string}): Promise<string> {
  const dossier = await bySystem((tx) => lockDocket(tx, id))
  const whose = {...dossier, who: dossier.accused[0] ?? null}
  const checks = {
    isSerious: isSeriousOffence,
    isCorruption: isCorruptionCase,
    needsResolution: needsSubcommissionResolution,
    awaitsDecision: awaitsGovernorDecision,
  }
  const passed = Object.entries(checks).flatMap(([name, check]) => (check(whose) ? name : []))
  return [determineProceedingsBasis(whose), ...passed].join(' ')
}

test('a finding by an anti-corruption commission skips screening and inquiry, and a finding of unusual wealth also skips the committee’s resolution', async (t) => {
  const office = await setUpComplaintScreeningOffice(t)
  for (const [finder, offence, holds] of [
    ['nacc', 'corruption', 'nacc isSerious isCorruption needsResolution awaitsDecision'],
    ['pacc', 'minor', 'pacc awaitsDecision'],
    ['nacc-unusual-wealth', 'serious', 'nacc-unusual-wealth isSerious awaitsDecision'],
  ] as const) {
    const one = await office.docket({channel: 'nacc'})
    t.is(listNextStepKinds(await one.page()).filter((kind) => kind !== 'told')[0], 'finding-received')
    await one.take('finding-received', {...finding, finder, offence})
    t.is(await basisIn(office, one), holds)
    t.false(listOfferedStepKinds(await one.page()).includes('screened'))
  }
})

test('screening a complaint does not reset the status of an accused whom an anti-corruption commission has already found at fault', async (t) => {
  const {docket, accused, colleague} = await setUpComplaintScreeningOffice(t)
  const {take, page, accusedIds} = await docket({channel: 'nacc'}, [accused, await colleague('ร่วม ด้วยกัน')])
  await take('finding-received', finding, undefined, accusedIds[0])
  await take('screened', {end: 'closed', words: text})
  t.deepEqual((await page()).accused.map(({state}: {state: string}) => state).sort(), [
    'closed-no-accusation',
    'report',
  ])
})

test('a review of an anti-corruption commission’s finding can be requested only within thirty days, and no decision is due until the commission answers', async (t) => {
  const office = await setUpComplaintScreeningOffice(t)
  const found = async (daysAgo: number) => {
    const one = await office.docket({channel: 'nacc', receivedOn: '2026-09-01'})
    await one.take('finding-received', {...finding, onDay: addDays(office.deps.clock.today(), -daysAgo)})
    return one
  }
  t.deepEqual(listInvalidFields(await (await found(31)).send('review-asked', {words: text})), ['words'])
  for (const [answer, state] of [
    ['stands', 'report'],
    ['withdrawn', 'no-grounds'],
  ] as const) {
    const one = await found(30)
    await one.take('review-asked', {words: text})
    t.regex(await office.paperOf(one, 'review-asked'), /ปช 0026\/1[\s\S]*มาตรา 99/)
    t.notRegex(await basisIn(office, one), /awaitsDecision/)
    await one.take('review-answered', {answer, letter: 'ปช 0026/2'})
    t.is((await one.page()).state, state)
    t.is(/awaitsDecision/.test(await basisIn(office, one)), answer === 'stands')
  }
})

test('an absence can be treated as a manifest offence, which needs no inquiry, from its sixteenth day if the official never returned', async (t) => {
  const office = await setUpComplaintScreeningOffice(t)
  const one = await office.open()
  await one.put('grounds-decided', serious, undefined, one.accusedIds[0])
  const since = (days: number) => addDays(office.deps.clock.today(), 1 - days)
  const absence = {ground: 'absence', proof: 'บัญชีลงเวลา', words: text}
  t.deepEqual(listInvalidFields(await one.send('manifest', {...absence, absentFrom: since(15)})), [
    'neverBack',
    'absentFrom',
  ])
  t.regex((await one.send('manifest', {...absence, absentFrom: '4/1/2570'})).text, /19 ม\.ค\. 2570/)
  await one.take('manifest', {...absence, absentFrom: since(16), neverBack: 'yes'})
  t.regex(await office.paperOf(one, 'manifest'), /รวม 16 วัน/)
  t.is(await basisIn(office, one), 'manifest isSerious needsResolution awaitsDecision')
})

test('a minor offence can be treated as manifest, so that it needs no inquiry, only if the accused confesses', async (t) => {
  const office = await setUpComplaintScreeningOffice(t)
  const one = await office.open()
  await one.take('grounds-decided', {grounds: 'minor', words: text})
  t.deepEqual(listInvalidFields(await one.send('manifest', {ground: 'sentence', proof: text, words: text})), ['ground'])
  await one.take('manifest', {ground: 'confession', proof: text, words: text})
  t.is(await basisIn(office, one), 'manifest awaitsDecision')
})

test('a minor charge can be upgraded to serious, but cannot be dropped without a decision', async (t) => {
  const office = await setUpComplaintScreeningOffice(t)
  const one = await office.open()
  await one.take('grounds-decided', {grounds: 'minor', words: text})
  await one.put('charged', {section: '82 (2)'}, undefined, one.accusedIds[0])
  await one.put('heard', {answer: 'denies'}, undefined, one.accusedIds[0])
  t.is(await basisIn(office, one), 'inquiry awaitsDecision')
  t.deepEqual(listInvalidFields(await one.send('grounds-decided', {grounds: 'none', words: text})), ['grounds'])
  await one.take('grounds-decided', {grounds: 'serious', words: text})
  t.is(await basisIn(office, one), 'inquiry isSerious needsResolution')
})

test('when the accused transfers elsewhere, the existing inquiry committee completes its report, and the case is then sent to the new disciplinary authority', async (t) => {
  const office = await setUpComplaintScreeningOffice(t)
  const one = await office.open()
  const {put, take, page, accusedIds} = one
  await put('grounds-decided', serious, undefined, accusedIds[0])
  await put('inquiry-ordered', {accusedIds, serious: true, members: [], chairBelowAccused: false})
  await take('accused-moved', away)
  t.is((await page()).state, 'inquiry')
  t.false(listOfferedStepKinds(await page()).includes('sent-on'))
  t.regex(stringifyDocketPanels(await page(), 'aside'), /other-governor/)
  const opinions = [{accusedId: accusedIds[0] ?? '', guilt: 'serious', section: null, penalty: null} as const]
  await put('inquiry-reported', {accusedIds, opinions})
  t.is((await page()).state, 'to-send-on')
  t.notRegex(await basisIn(office, one), /awaitsDecision/)
  const {to} = (await office.officer.getJson(`${one.address}/steps/new/sent-on`)).json().form.fields
  t.is(to.value, away.commander)
  await take('sent-on', {route: 'other-commander', to: to.value})
  t.is((await page()).state, 'handed-over')
})

test('a move under the same disciplinary authority does not change the status, and a mistaken move can be withdrawn', async (t) => {
  const {open, officer} = await setUpComplaintScreeningOffice(t)
  const {take, page} = await open()
  await take('accused-moved', {...provincialPositionInput, post: 'นักวิชาการคลัง'})
  await take('accused-moved', away)
  t.is((await page()).state, 'to-send-on')
  await officer.post((await page(officer)).steps[0].withdraw, {reason: 'ผิดคน'})
  t.like(await page(), {state: 'investigating', accused: [{post: 'นักวิชาการคลัง'}]})
})

test('the death of one accused ends only that person’s case', async (t) => {
  const {open, accused, colleague} = await setUpComplaintScreeningOffice(t)
  const {take, page, accusedIds} = await open({}, [accused, await colleague('ร่วม ด้วยกัน')])
  for (const [at, state] of ['investigating', 'accused-died'].entries()) {
    await take('accused-died', {letter: 'มรณบัตร 1', onDay: '1/9/2569'}, undefined, accusedIds[at])
    t.is((await page()).state, state)
  }
})

test('the docket page shows changes from the personnel register until they are recorded in the docket', async (t) => {
  const {open, deps, accused, province} = await setUpComplaintScreeningOffice(t)
  const {page, take} = await open()
  const top = async () => stringifyDocketPanels(await page(), 'top')
  t.notRegex(await top(), /ทะเบียนประวัติ/)
  const dated = {officialId: accused.officialId, validFrom: '2026-09-01', pending: 0, recordedAt: deps.clock.now()}
  await deps.db
    .insertInto('officialStatus')
    .values({...dated, id: 'Z'.repeat(26), status: 'พ้นจากราชการ'})
    .execute()
  await deps.db
    .updateTable('officialPosting')
    .set({unitId: province})
    .where('officialId', '=', dated.officialId)
    .execute()
  t.regex(await top(), /1 ก\.ย\. 2569.*1 ก\.ย\. 2570.*1 ก\.ย\. 2572.*accused-left.*accused-died.*เปลี่ยนตำแหน่ง/)
  await take('accused-left', {onDay: '1/9/2569', how: 'resigned'})
  t.notRegex(await top(), /ทะเบียนประวัติ/)
  t.is((await page()).state, 'investigating')
})

test('a resignation appears in the docket once it is drafted, but the docket appears nowhere in the personnel register', async (t) => {
  const {open, head, accused} = await setUpComplaintScreeningOffice(t)
  const {page, reference} = await open()
  const {location} = await head.post('/personnel/orders', {kind: 'resign', subject: 'ลาออก', effectiveOn: '20/2/2570'})
  t.is((await head.post(`${location}/lines`, {officialId: accused.officialId})).status, 303)
  const top = stringifyDocketPanels(await page(), 'top')
  t.regex(top, /ขอลาออกจากราชการ มีผลวันที่ 20 ก\.พ\. 2570.*20 ก\.พ\. 2573/)
  t.notRegex(top, /เริ่มสอบสวน/)
  for (const path of [location ?? '', `/personnel/officials/${accused.officialId}`])
    t.false((await head.get(path)).text.includes(reference))
})
