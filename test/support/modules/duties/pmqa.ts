import type {ExecutionContext} from 'ava'
import {addDutyEvidence} from '#modules/duties/evidence/evidence.actions.ts'
import {pmqaRuleSubject} from '#modules/duties/pmqa/rule-subject.ts'
import {formatDay} from '#thai'
import type {Client} from '../../app.ts'
import {postExpectingRedirect} from '../performance/agreements.ts'
import {setUpYearlyDutiesOffice} from './duties.ts'

type Fields = Record<string, string | string[]>

export const pmqaAnswerTexts = {approach: 'กำหนดแนวทาง', deployment: 'ใช้ทุกหน่วยงาน', outcome: 'ได้ตามเป้าหมาย'}

export const readFormModel = async (client: Client, path: string) => (await client.getJson(path)).json().form

/** Returns the view model of the PMQA panel on the page of a year or an item. */
export const readPmqaPanel = async (client: Client, path: string) =>
  (await client.getJson(path)).json().sections.main[0].model

/**
 * Sets up a PMQA year with its profile. The office has confirmed the built-in item list, unless `isConfirmed` is false.
 */
export async function setUpPmqaYear(t: ExecutionContext, fiscalYear = 2570, {isConfirmed = true} = {}) {
  const office = await setUpYearlyDutiesOffice(t)
  const {deps, hr, bySystem} = office
  const year = await office.year('pmqa', fiscalYear)
  const governor = await office.as('governor')

  /** Fetches a form's current version, and submits `fields` with that version. */
  const post = async (client: Client, path: string, fields: Fields = {}) =>
    client.post(path, {version: String((await readFormModel(client, path)).version), ...fields})
  const step = async (name: string, fields: Fields = {}) => {
    const path = `${year.address}/pmqa/${name}`
    return postExpectingRedirect(t, hr, path, {version: String((await readFormModel(hr, path)).version), ...fields})
  }

  /**
   * Answers the PMQA item `code`. `met` has the indexes of the item's criteria to mark as fulfilled. One web link is
   * attached as the evidence for all of those criteria.
   */
  async function answer(code: string, met: number[], more: Fields = {}) {
    const {id, address: path} = await year.item(code)
    const link = {form: 'link', title: `หลักฐาน ${code}`, url: 'https://example.org/a'} as const
    const evidenceId = await bySystem((tx) => addDutyEvidence(tx, deps, id, link))
    const {fields, version} = await readFormModel(hr, `${path}/pmqa/answer`)
    const points = Object.keys(fields).filter((name) => name.startsWith('point-'))
    const claims = Object.fromEntries(met.map((at) => [points[at], evidenceId]))
    await postExpectingRedirect(t, hr, `${path}/pmqa/answer`, {
      ...pmqaAnswerTexts,
      ...claims,
      done: 'yes',
      version: String(version),
      ...more,
    })
    return {address: path, evidenceId, points}
  }

  /** Signs the pending approval request as the governor, with the given outcome. */
  async function decide(outcome: string, more: Fields = {}) {
    const papers = deps.db.selectFrom('decision').select(['id', 'version']).where('state', '=', 'open')
    const {id, version} = await papers.executeTakeFirstOrThrow()
    await postExpectingRedirect(t, governor, `/decisions/${id}/signature`, {outcome, version: String(version), ...more})
  }
  const confirmList = (address = year.address) => post(hr, `${address}/source`, {source: 'แบบประเมินของปี'})
  if (isConfirmed) await confirmList()
  await step('profile', {mission: 'บริหารงานจังหวัดแบบบูรณาการ'})
  return {...office, open: office.year, year, governor, post, step, answer, decide, confirmList}
}

type Office = Awaited<ReturnType<typeof setUpPmqaYear>>

export const formatToday = ({deps}: Office) => formatDay(deps.clock.today(), 'th', 'numeric')

export const loadPmqaFacts = async ({deps, year}: Office) =>
  (await pmqaRuleSubject.facts(deps, {ids: [year.id]}))[0]?.facts

export async function submitPmqaAssessment(office: Office) {
  await office.step('review')
  await office.decide('approve')
  await office.step('submission', {submittedOn: formatToday(office)})
}
