import test from 'ava'
import {can, type Role, readMessageAreas, recordKinds, roles, transact} from '#core'
import {accessEventTypes} from '#services/history/text.ts'
import {serve, testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {insertOfficialFromForm} from '../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../support/people.ts'
import {postPaperSignature, setUpApprovalOffice} from '../../support/services/paper-office.ts'
import {readRecordTrail} from '../../support/services/stored-files.ts'

test('only HR and the Chief of the Provincial Office see who viewed a personnel file or exported the register, except that officials see who viewed their own file', async (t) => {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const official = await insertOfficialFromForm(deps, 1, id(treasuryOfficeName))
  const unitId = units[0]?.id ?? ''
  const client = await serve(t, deps)
  const as = async (role: Role) => client.as((await createTestPerson(deps, {roles: [role], unitId})).cookie)
  const looker = await createTestPerson(deps, {roles: ['hr-officer'], unitId, name: 'ผู้เปิดดู'})
  const owner = client.as((await createTestPerson(deps, {officialId: official.id})).cookie)
  await client.as(looker.cookie).post(`/personnel/officials/${official.id}/revelation`)
  await transact(deps, looker.caller, async (tx) =>
    tx.record({type: 'personnel.official.exported', subject: 'Unit', subjectId: unitId, unitId}),
  )
  const seen = async (reader: typeof client) =>
    [await readRecordTrail(reader, 'Official', official.id), await readRecordTrail(reader, 'Unit', unitId)].map(
      (events) => events.some(({who}) => who === 'ผู้เปิดดู'),
    )
  t.deepEqual(await seen(await as('hr-head')), [true, true])
  t.deepEqual(await seen(await as('head-of-office')), [true, true], 'he answers for breaches of personal data')
  t.deepEqual(await seen(owner), [true, false])
  for (const role of ['unit-head', 'auditor', 'governor'] as const)
    t.deepEqual(await seen(await as(role)), [false, false], role)
})

test('views of an approval request and downloads of its scan are shown to the submitter, but not to other approvers', async (t) => {
  const papers = await setUpApprovalOffice(t)
  const {clerk, governor, staff} = papers
  const deputy = await staff('deputy-governor', 'รองผู้ว่า')
  const paper = await papers.proposed({route: 'deputy'})
  await deputy.client.get(paper)
  await postPaperSignature(papers, await staff('front-office', 'หน้าห้อง'), paper, {
    signer: deputy,
    outcome: 'agree',
    signedOn: '15/1/2570',
  })
  await deputy.client.get((await deputy.client.getJson(paper)).json().files[0].href)
  const ofDeputy = async ({client}: typeof clerk) =>
    (await readRecordTrail(client, 'Decision', paper)).filter(({who}) => who === 'รองผู้ว่า').length
  t.deepEqual([await ofDeputy(clerk), await ofDeputy(governor)], [2, 0])
})

onceOf(test)(
  'for each confidential record type that is not explicitly exempt, at least one role can see who downloaded its files',
  async (t) => {
    const deps = await testDeps(t)
    const {units} = await insertExampleUnits(deps)
    const unitId = units[0]?.id ?? ''
    const ofOffice = roles.filter((role) => !['committee-member', 'external-assessor', 'peer-reviewer'].includes(role))
    const {ability} = (await createTestPerson(deps, {roles: ofOffice, unitId})).caller
    const unwatched = [...recordKinds(deps)]
      .filter(([subject, {confidential}]) => confidential && !can(ability, 'read', 'Reading', {subject, unitId}))
      .map(([subject]) => subject)
    // No role monitors downloads for these record types. An `Export` or an uploaded table (`SentTable`) can be read by
    // only one person. Downloads for an approval request (`Decision`) are shown to its submitter. `Accused` and
    // `EthicsBreach` have no files.
    t.deepEqual(unwatched.sort(), ['Accused', 'Decision', 'EthicsBreach', 'Export', 'SentTable'])
  },
)

test('every event type whose label mentions viewing, downloading, exporting or revealing is classified as an access event', (t) => {
  const flat = (tree: unknown, path: string): string[][] =>
    typeof tree === 'string'
      ? [[path, tree]]
      : Object.entries(tree as object).flatMap(([name, more]) => flat(more, path ? `${path}.${name}` : name))
  const readings = flat(readMessageAreas('en').event, '').filter(([, text = '']) =>
    /\b(viewed|looked at|downloaded|exported|revealed)\b/i.test(text),
  )
  t.true(readings.length > 20)
  const missed = readings.filter(([type = '']) => !accessEventTypes().includes(type))
  t.deepEqual(missed, [])
})
