import type {ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {newId} from '#lib'
import {runJobs} from '#services/jobs'
import {type Client, serve, testDeps} from '../../app.ts'
import {createTestPerson} from '../../people.ts'
import {postAcceptedForm} from '../committee/meetings.ts'
import {insertTestOfficial} from '../personnel/officials.ts'
import {insertExampleUnits} from '../personnel/province.ts'

export const provinceName = 'จังหวัดมุกดาหาร'
export const treasuryOfficeName = 'สำนักงานคลังจังหวัดมุกดาหาร'
export const cultureOfficeName = 'สำนักงานวัฒนธรรมจังหวัดมุกดาหาร'

const director = {positionType: 'อำนวยการ', positionLevel: 'ต้น', positionTitle: 'คลังจังหวัด'}

export type OfficialWithClient = {id: string; client: Client}

/**
 * A province with HR, a governor and two offices, each with a head and staff, who all have accounts. The day is after
 * the first round of 2570.
 */
export async function setUpAppraisalOffice(t: ExecutionContext, {today = '2027-04-05'} = {}) {
  const deps = await testDeps(t, {today})
  const {id} = await insertExampleUnits(deps)
  const nobody = await serve(t, deps)
  const somebody = async (unit: string, more: object): Promise<OfficialWithClient> => {
    const officialId = await insertTestOfficial(deps, id(unit), more)
    return {id: officialId, client: nobody.as((await createTestPerson(deps, {officialId})).cookie)}
  }
  const withRole = async (role: 'governor' | 'hr-head' | 'agency-hr-clerk' | 'administrator', unit: string | null) =>
    nobody.as((await createTestPerson(deps, {roles: [role], unitId: unit && id(unit)})).cookie)
  return {
    deps,
    nobody,
    id,
    somebody,
    head: await somebody(treasuryOfficeName, {...director, firstName: 'สมศรี', surname: 'บัญชีดี'}),
    official: await somebody(treasuryOfficeName, {firstName: 'วีระ', surname: 'ขยันยิ่ง'}),
    colleague: await somebody(treasuryOfficeName, {firstName: 'มานะ', surname: 'อดทน'}),
    otherHead: await somebody(cultureOfficeName, {...director, firstName: 'ชูใจ', surname: 'รักวัฒนธรรม'}),
    hr: await withRole('hr-head', provinceName),
    governor: await withRole('governor', provinceName),
    clerk: await withRole('agency-hr-clerk', treasuryOfficeName),
    admin: await withRole('administrator', null),
  }
}

export type AppraisalOffice = Awaited<ReturnType<typeof setUpAppraisalOffice>>

/** Runs the planned jobs; the test fails if one of them does. */
export async function runJobsOrFail(t: ExecutionContext, deps: Deps): Promise<void> {
  await runJobs(deps)
  const failed = await deps.db.selectFrom('job').selectAll().where('state', '=', 'failed').execute()
  t.deepEqual(failed, [])
}

/**
 * Announces the officials' first appraisal round of 2570 and creates its forms.
 * @returns The round's path.
 */
export async function openTestAppraisalRound(
  t: ExecutionContext,
  {deps, hr, governor, id}: AppraisalOffice,
): Promise<string> {
  await postAcceptedForm(t, hr, '/appraisal/rounds', {fiscalYear: '2570', unitId: id(provinceName)})
  const {items} = (await hr.getJson('/appraisal?year=2570')).json()
  const {href} = items[0]
  const paper = await postAcceptedForm(t, hr, `${href}/proposal`, {route: 'governor'})
  await postAcceptedForm(t, governor, `${paper}/signature`, {outcome: 'approve', version: '1'})
  const round = await deps.db
    .selectFrom('appraisalRound')
    .select('version')
    .where('state', '=', 'approved')
    .executeTakeFirstOrThrow()
  const today = deps.clock.today()
  await postAcceptedForm(t, hr, `${href}/announcement`, {
    announcedOn: `${Number(today.slice(8))}/${Number(today.slice(5, 7))}/${Number(today.slice(0, 4)) + 543}`,
    announcementNumber: '12/2569',
    version: String(round.version),
  })
  await postAcceptedForm(t, hr, `${href}/forms`)
  await runJobsOrFail(t, deps)
  return href
}

/** Loads an official's appraisal and its segments, with their paths. */
export async function loadOfficialAppraisal(deps: Deps, officialId: string) {
  const form = await deps.db
    .selectFrom('appraisal')
    .selectAll()
    .where('officialId', '=', officialId)
    .executeTakeFirstOrThrow()
  const shares = await deps.db
    .selectFrom('appraisalShare')
    .selectAll()
    .where('appraisalId', '=', form.id)
    .orderBy('startsOn')
    .execute()
  const path = `/appraisals/${form.id}`
  return {form, shares, address: path, share: (at = 0) => `${path}/shares/${shares[at]?.id}`}
}

export const versionOf = async (client: Client, path: string): Promise<string> =>
  String((await client.getJson(path)).json().form.version)

/** Submits a form with its current version, and asserts that it is accepted. */
export const postWithCurrentVersion = async (
  t: ExecutionContext,
  client: Client,
  path: string,
  fields: Record<string, string>,
) => postAcceptedForm(t, client, path, {...fields, version: await versionOf(client, path)})

export const appraisalIndicatorInput = {
  name0: 'เบิกจ่ายงบประมาณตามเป้าหมาย',
  target0: 'ร้อยละ 95',
  weight0: '60',
  name1: 'ตรวจสอบเอกสารภายในกำหนด',
  weight1: '40',
}

/**
 * Builds the fields of an appraisal or self-assessment form that gives the same level for every result and competency.
 */
export function uniformLevelsInput(level: string, count = {results: 2, competencies: 8}): Record<string, string> {
  const fields: Record<string, string> = {finished: 'yes'}
  for (let at = 1; at <= count.results; at += 1) fields[`result${at}`] = level
  for (let at = 1; at <= count.competencies; at += 1) fields[`competency${at}`] = level
  return fields
}

/** Moves an official to another unit from a certain day on, as an order would. */
export async function moveOfficialToUnit(
  deps: Deps,
  officialId: string,
  unitId: string,
  validFrom: string,
): Promise<void> {
  const before = await deps.db
    .selectFrom('officialPosting')
    .selectAll()
    .where('officialId', '=', officialId)
    .orderBy('validFrom', 'desc')
    .executeTakeFirstOrThrow()
  await deps.db
    .insertInto('officialPosting')
    .values({...before, id: newId(), validFrom, unitId})
    .execute()
  await deps.db.updateTable('official').set({unitId}).where('id', '=', officialId).execute()
}
