import {assertUnchanged, type Work} from '#core'
import {conflict, invalid, notFound, type Problem} from '#lib'
import type {Day} from '#thai'
import {agencies} from '../../agencies.ts'
import {engagementFor} from '../../engagement/engagement.actions.ts'
import {isConsulting} from '../../engagement/engagement.ts'
import type {EngagementTable, FindingTable} from '../../tables.ts'
import {requireTeam} from '../../team/team.ts'
import {findings, lockedFindingsOf, nextFindingNumber} from '../finding.store.ts'
import {type FindingInput, missingParts, takesDrafts} from '../finding.ts'
import {citedBy, citePapers, papersToCite} from '../finding-reference.store.ts'
import {isSerious, severitiesOn} from '../severity.ts'

/** The engagement, locked, if the actor may draft findings in it. @throws Refusal not-found, forbidden, conflict */
async function draftedEngagement(work: Work, id: string): Promise<EngagementTable> {
  const engagement = await engagementFor(work, id, 'work', null)
  work.require('draft', 'Finding', {unitId: engagement.unitId})
  await requireTeam(work, engagement)
  if (isConsulting(engagement)) throw conflict('finding.problem.consulting')
  if (!takesDrafts(engagement)) throw conflict('finding.problem.notNow')
  return engagement
}

/**
 * Adds a finding as a draft, which may still be incomplete.
 * @throws Refusal invalid; conflict: not in fieldwork, or issued
 */
export async function addFinding(work: Work, engagementId: string, given: FindingInput): Promise<string> {
  const engagement = await draftedEngagement(work, engagementId)
  const {unitId, provinceId} = engagement
  const {version: _, papers, ...parts} = given
  const seriousNotedOn = await notedOn(work, given, null)
  await assertKnown(work, engagement, given, null)
  const row = {
    ...parts,
    seriousNotedOn,
    unitId,
    provinceId,
    engagementId,
    source: 'own',
    state: 'draft',
    number: await nextFindingNumber(work.db, engagementId),
    closureVerified: 0,
  } as const
  const cited = {papers: await paperNames(work, row, papers)}
  const id = await findings.add(work, 'draft', row, 'drafted', {after: cited})
  await cite(work, {...row, id}, papers)
  if (seriousNotedOn) recordNoted(work, {id, unitId}, seriousNotedOn)
  return id
}

/** The day from which the time to inform the governor runs is an event of its own. */
const recordNoted = (work: Work, {id, unitId}: Pick<FindingTable, 'id' | 'unitId'>, seriousNotedOn: Day) =>
  work.record({
    type: 'audit.finding.serious-noted',
    subject: 'Finding',
    subjectId: id,
    unitId,
    after: {seriousNotedOn},
  })

/**
 * The finding, locked, if it is a draft the actor may change.
 * @throws Refusal not-found, forbidden; conflict with `theirs` if somebody else has changed it meanwhile
 */
async function draftFinding(work: Work, id: string, version: number) {
  const seen = await findings.one(work.db, work.ability, id)
  if (!seen || seen.engagementId === null) throw notFound()
  const {engagementId} = seen
  const engagement = await engagementFor(work, engagementId, 'work', null)
  const row = await findings.held(work, id, 'draft', null)
  await requireTeam(work, engagement)
  if (row.state !== 'draft') throw conflict('finding.problem.notADraft')
  assertUnchanged(row, version)
  return {engagement, row, engagementId}
}

export async function changeFinding(work: Work, id: string, given: FindingInput): Promise<void> {
  const {engagement, row, engagementId} = await draftFinding(work, id, given.version)
  if (!takesDrafts(engagement)) throw conflict('finding.problem.notNow')
  await assertKnown(work, engagement, given, row)
  const {version: _, papers, ...parts} = given
  const seriousNotedOn = await notedOn(work, given, row)
  const before = await paperNames(work, row, await citedBy(work.db, engagementId, id))
  const after = await paperNames(work, row, papers)
  await cite(work, row, papers)
  const cited = before === after ? {} : {before: {papers: before}, after: {papers: after}}
  await findings.change(work, row, {...parts, seriousNotedOn}, 'changed', cited)
  if (row.seriousNotedOn === null && seriousNotedOn !== null) recordNoted(work, row, seriousNotedOn)
}

/** Withdraws a draft with a reason. The record is kept. */
export async function withdrawFinding(
  work: Work,
  id: string,
  {reason, version}: {reason: string; version: number},
): Promise<void> {
  const {row} = await draftFinding(work, id, version)
  await findings.change(work, row, {state: 'withdrawn'}, 'withdrawn', {reason})
}

/**
 * Issues all complete drafts to the agency, which can see them from that day. Called by the step that issues the draft
 * report; its gate has already refused incomplete findings.
 * @returns how many were issued
 */
export async function issueFindings(
  work: Work,
  {id, unitId}: Pick<EngagementTable, 'id' | 'unitId'>,
  day: Day,
): Promise<number> {
  work.require('issue', 'Finding', {unitId})
  const drafts = (await lockedFindingsOf(work.db, id, 'draft')).filter((each) => missingParts(each).length === 0)
  for (const row of drafts) {
    await findings.change(work, row, {state: 'issued', issuedOn: day}, 'issued')
  }
  return drafts.length
}

/** Checks what the form alone cannot tell. @throws Refusal invalid, with all fields at once */
async function assertKnown(
  work: Work,
  engagement: EngagementTable,
  given: FindingInput,
  current: FindingTable | null,
): Promise<void> {
  const problems: Problem[] = []
  const wrong = (field: string, key: string) => problems.push({field, message: {key}})
  const agency = (await agencies(work.db, work.ability)).find(({id}) => id === given.agencyId)
  if (!agency) wrong('agencyId', 'form.choiceUnknown')
  else if (agency.closedOn !== null && given.agencyId !== (current?.agencyId ?? engagement.agencyId))
    wrong('agencyId', 'audit.problem.agencyClosed')
  const severities = await severitiesOn(work.db, work.today)
  if (!severities.includes(given.severity) && given.severity !== current?.severity)
    wrong('severity', 'form.choiceUnknown')
  const noted = given.seriousNotedOn
  if (noted !== null && noted > work.today) wrong('seriousNotedOn', 'audit.problem.notYet')
  if (noted !== null && current?.seriousNotedOn && noted > current.seriousNotedOn)
    wrong('seriousNotedOn', 'finding.problem.notedLater')
  if (given.papers.length > 0) {
    const known = new Set((await papersToCite(work.db, engagement.id)).map(({id}) => id))
    if (given.papers.some((id) => !known.has(id))) wrong('papers', 'form.choiceUnknown')
  }
  if (problems.length > 0) throw invalid(problems)
}

/**
 * The day from which the time to inform the governor runs: as typed, otherwise today. Null if the finding is not
 * serious, unless the governor has been informed already.
 */
async function notedOn(work: Work, given: FindingInput, current: FindingTable | null): Promise<Day | null> {
  if (current?.seriousReportedOn) return current.seriousNotedOn
  const severities = await severitiesOn(work.db, work.today)
  if (!isSerious(given.severity, severities)) return null
  return given.seriousNotedOn ?? current?.seriousNotedOn ?? work.today
}

const cite = (
  work: Work,
  {id, unitId, engagementId}: Pick<FindingTable, 'id' | 'unitId' | 'engagementId'>,
  papers: readonly string[],
) =>
  citePapers(
    work.db,
    {
      engagementId: engagementId ?? '',
      unitId,
      fromId: id,
      recordedAt: work.now,
      recordedByName: work.actor.name,
    },
    papers,
  )

async function paperNames(
  work: Work,
  {engagementId}: Pick<FindingTable, 'engagementId'>,
  ids: readonly string[],
): Promise<string> {
  if (ids.length === 0) return ''
  const known = await papersToCite(work.db, engagementId ?? '')
  return known
    .filter(({id}) => ids.includes(id))
    .map(({reference}) => reference)
    .join(', ')
}
