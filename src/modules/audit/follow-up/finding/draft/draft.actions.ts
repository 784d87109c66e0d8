import {assertVersionUnchanged, type Deps, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, invalid, notFound, orNotFound, type Problem} from '#lib'
import {filesOfRecord, removeFile, storeFile} from '#services/files'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {listAuditableAgencies} from '../../../agencies.ts'
import {requireLedgerFindingsReviewed} from '../../../analytics/analysis/ledger-finding.texts.ts'
import {listAuditedAgencies} from '../../../fieldwork/agency/engagement-agency.store.ts'
import {lockOpenEngagement} from '../../../fieldwork/engagement/engagement.actions.ts'
import {isConsulting} from '../../../fieldwork/engagement/engagement.ts'
import {withAddressees} from '../../../fieldwork/report/agency-letter.ts'
import {requireTeamMember} from '../../../fieldwork/team/team.ts'
import type {EngagementTable, FindingTable} from '../../../tables.ts'
import {assertNotBarredFromFinding} from '../barring-impairments.ts'
import {resolveFindingCategory} from '../category/category.actions.ts'
import {listFindingEditions} from '../edition/edition.store.ts'
import type {FindingInput} from '../finding.fields.ts'
import {
  findInspectableFinding,
  findings,
  listEngagementFindings,
  lockEngagementFindings,
  nextFindingNumber,
} from '../finding.store.ts'
import {acceptsDraftFindings, missingFindingParts} from '../finding.ts'
import {listCitableWorkingPapers, listCitedPaperIds, setCitedWorkingPapers} from '../finding-reference.store.ts'
import {listFindingFollowUps, listFindingResponses} from '../follow-up/follow-up.store.ts'
import {askAboutOtherAgenciesNamed} from '../multi-agency/multi-agency.questions.ts'
import {listFindingReceipts} from '../receipt/receipt.store.ts'
import {validateEarlierFindingReference} from '../repeat.store.ts'
import {isHighestSeverity, loadSeverityLevels} from '../severity.ts'
import {renumberDraftFindings} from './numbering.actions.ts'

export function assertAcceptsDraftFindings(engagement: EngagementTable): void {
  if (!acceptsDraftFindings(engagement)) throw conflict('finding.problem.notNow')
}

/**
 * Locks and returns an engagement, checking that the user may draft findings in it.
 * @throws Refusal not-found, forbidden, conflict
 */
export async function lockEngagementForDrafting(tx: Tx, id: string): Promise<EngagementTable> {
  const engagement = await lockOpenEngagement(tx, id, 'work', null)
  tx.require('draft', 'Finding', {unitId: engagement.unitId})
  await requireTeamMember(tx, engagement)
  if (isConsulting(engagement)) throw conflict('finding.problem.consulting')
  assertAcceptsDraftFindings(engagement)
  return engagement
}

/**
 * Adds a finding as a draft, which may still be incomplete. With `common`, it joins that finding under its number.
 * @throws Refusal invalid; conflict: fieldwork has not started, or the report has been submitted
 */
export async function addFinding(
  tx: Tx,
  engagementId: string,
  input: FindingInput,
  common?: Pick<FindingTable, 'commonId' | 'number'>,
): Promise<string> {
  const engagement = await lockEngagementForDrafting(tx, engagementId)
  const {unitId, provinceId} = engagement
  const {version: _, papers, ...parts} = input
  const seriousNotedOn = await seriousNotedDate(tx, input, null)
  await assertValidInput(tx, engagement, input, null, common?.commonId ?? null)
  const row = {
    ...parts,
    category: await resolveFindingCategory(tx, input.category, null),
    seriousNotedOn,
    unitId,
    provinceId,
    engagementId,
    source: 'own',
    state: 'draft',
    commonId: common?.commonId ?? null,
    number: common?.number ?? (await nextFindingNumber(tx.db, engagementId)),
    closureVerified: 0,
  } as const
  const cited = {papers: await paperNames(tx, row, papers)}
  const id = await findings.add(tx, 'draft', row, 'drafted', {after: cited})
  await cite(tx, {...row, id}, papers)
  if (seriousNotedOn) recordSeriousNoted(tx, {id, unitId}, seriousNotedOn)
  await renumberDraftFindings(tx, engagementId)
  return id
}

/**
 * Records a separate audit trail event for the date on which a finding was noted as serious. The time limit for
 * informing the governor runs from that date.
 */
const recordSeriousNoted = (tx: Tx, {id, unitId}: Pick<FindingTable, 'id' | 'unitId'>, seriousNotedOn: Day) =>
  tx.record({
    type: 'audit.finding.serious-noted',
    subject: 'Finding',
    subjectId: id,
    unitId,
    after: {seriousNotedOn},
  })

/**
 * Locks a draft finding that the actor may change.
 * @throws Refusal not-found, forbidden; conflict, with the current row as `theirs`: someone else has changed the
 * finding meanwhile
 */
async function lockDraftFinding(tx: Tx, id: string, version: number | null) {
  const seen = await findings.one(tx.db, tx.ability, id)
  if (!seen || seen.engagementId === null) throw notFound()
  const {engagementId} = seen
  const engagement = await lockOpenEngagement(tx, engagementId, 'work', null)
  const row = await findings.lockForUpdate(tx, id, 'draft', null)
  await requireTeamMember(tx, engagement)
  if (row.state !== 'draft') throw conflict('finding.problem.notADraft')
  if (version !== null) assertVersionUnchanged(row, version)
  return {engagement, row, engagementId}
}

export async function changeFinding(tx: Tx, id: string, input: FindingInput): Promise<void> {
  const {engagement, row, engagementId} = await lockDraftFinding(tx, id, input.version)
  assertAcceptsDraftFindings(engagement)
  await assertValidInput(tx, engagement, input, row, row.commonId)
  const {version: _, papers, ...parts} = input
  const seriousNotedOn = await seriousNotedDate(tx, input, row)
  const category = await resolveFindingCategory(tx, input.category, row)
  const before = await paperNames(tx, row, await listCitedPaperIds(tx.db, engagementId, id))
  const after = await paperNames(tx, row, papers)
  await cite(tx, row, papers)
  const cited = before === after ? {} : {before: {papers: before}, after: {papers: after}}
  await findings.change(tx, row, {...parts, category, seriousNotedOn}, 'changed', cited)
  if (row.seriousNotedOn === null && seriousNotedOn !== null) recordSeriousNoted(tx, row, seriousNotedOn)
}

/** Withdraws a draft with a reason. The record is kept. */
export async function withdrawDraftFinding(tx: Tx, id: string, reason: string): Promise<void> {
  const {engagement, row} = await lockDraftFinding(tx, id, null)
  // A submitted report names the finding, so only the governor can approve its withdrawal.
  if (engagement.reportSubmittedOn !== null) throw conflict('agencyLetter.problem.reported')
  await findings.change(tx, row, {state: 'withdrawn'}, 'withdrawn', {reason})
  await renumberDraftFindings(tx, engagement.id)
}

export const draftFindingWithdrawal = findings.withdrawal({
  lock: async (tx, id, version) => (await lockDraftFinding(tx, id, version)).row,
  apply: (tx, {id}, {reason}: ReasonOnlyInput) => withdrawDraftFinding(tx, id, reason),
})

/**
 * Issues the audited agency's complete draft findings, which it can see from that date. Called when the draft report is
 * issued, a step that incomplete findings already block. The findings of other agencies wait for their own letters.
 * @returns how many findings were issued
 */
export async function issueFindings(
  tx: Tx,
  deps: Deps,
  {id, unitId, agencyId}: Pick<EngagementTable, 'id' | 'unitId' | 'agencyId'>,
  day: Day,
): Promise<number> {
  tx.require('issue', 'Finding', {unitId})
  const drafts = (await withAddressees(tx.db, {id}, await lockEngagementFindings(tx.db, id, 'draft'))).filter(
    (each) => each.addresseeId === agencyId && missingFindingParts(each).length === 0,
  )
  await requireLedgerFindingsReviewed(tx, deps, drafts, day)
  askAboutPastCompletionDates(tx, drafts, day)
  await askAboutOtherAgenciesNamed(tx, id, drafts)
  for (const row of drafts) {
    await findings.change(tx, row, {state: 'issued', issuedOn: day}, 'issued')
  }
  return drafts.length
}

/** Asks before a letter makes a finding overdue on the day that its agency learns of it. */
export function askAboutPastCompletionDates(tx: Tx, drafts: readonly FindingTable[], sentOn: Day): void {
  for (const {title, dueOn: day} of drafts)
    if (day && day < sentOn) tx.ask?.({key: 'agencyLetter.question.pastCompletion', values: {title, day}})
}

/**
 * Validates a finding's input against stored data, such as agencies, severity levels and working papers.
 * @throws Refusal invalid, listing all invalid fields together
 */
async function assertValidInput(
  tx: Tx,
  engagement: EngagementTable,
  input: FindingInput,
  current: FindingTable | null,
  commonId: string | null,
): Promise<void> {
  const problems: Problem[] = []
  const wrong = (field: string, key: string) => problems.push({field, message: {key}})
  const agency = (await listAuditableAgencies(tx.db)).find(({id}) => id === input.agencyId)
  const audited = await listAuditedAgencies(tx.db, engagement.id)
  const siblings = commonId
    ? (await listEngagementFindings(tx.db, engagement.id)).filter(
        (it) => it.commonId === commonId && it.id !== current?.id,
      )
    : []
  if (!agency) wrong('agencyId', 'form.choiceUnknown')
  else if (agency.closedOn !== null && !(current ? [current] : audited).some(({agencyId}) => agencyId === agency.id))
    wrong('agencyId', 'audit.problem.agencyClosed')
  else if (current && input.agencyId !== current.agencyId && (await listFindingResponses(tx.db, current.id)).length > 0)
    wrong('agencyId', 'agencyLetter.problem.responseBegun')
  else if (siblings.some(({agencyId}) => agencyId === agency.id)) wrong('agencyId', 'commonFinding.problem.twice')
  const severities = await loadSeverityLevels(tx.db, tx.today)
  if (!severities.includes(input.severity) && input.severity !== current?.severity)
    wrong('severity', 'form.choiceUnknown')
  const {agencyId} = input
  const repeatOf = current?.agencyId === agencyId ? current.repeatOf : null
  problems.push(
    ...(await validateEarlierFindingReference(tx, {engagementId: engagement.id, agencyId, repeatOf}, input.repeatOf)),
  )
  const noted = input.seriousNotedOn
  if (noted !== null && noted > tx.today) wrong('seriousNotedOn', 'audit.problem.notYet')
  if (noted !== null && current?.seriousNotedOn && noted > current.seriousNotedOn)
    wrong('seriousNotedOn', 'finding.problem.notedLater')
  if (input.papers.length > 0) {
    const known = new Set((await listCitableWorkingPapers(tx.db, engagement.id)).map(({id}) => id))
    if (input.papers.some((id) => !known.has(id))) wrong('papers', 'form.choiceUnknown')
  }
  if (problems.length > 0) throw invalid(problems)
}

/**
 * Returns the date from which the time limit for informing the governor runs: the date entered or stored, or else
 * today. Null if the finding is not serious, unless the governor has already been informed.
 */
async function seriousNotedDate(tx: Tx, input: FindingInput, current: FindingTable | null): Promise<Day | null> {
  if (current?.seriousReportedOn) return current.seriousNotedOn
  const severities = await loadSeverityLevels(tx.db, tx.today)
  if (!isHighestSeverity(input.severity, severities)) return null
  return input.seriousNotedOn ?? current?.seriousNotedOn ?? tx.today
}

const cite = (
  tx: Tx,
  {id, unitId, engagementId}: Pick<FindingTable, 'id' | 'unitId' | 'engagementId'>,
  papers: readonly string[],
) =>
  setCitedWorkingPapers(
    tx.db,
    {
      engagementId: engagementId ?? '',
      unitId,
      fromId: id,
      recordedAt: tx.now,
      recordedByName: tx.actor.name,
    },
    papers,
  )

async function paperNames(
  tx: Tx,
  {engagementId}: Pick<FindingTable, 'engagementId'>,
  ids: readonly string[],
): Promise<string> {
  if (ids.length === 0) return ''
  const known = await listCitableWorkingPapers(tx.db, engagementId ?? '')
  return known
    .filter(({id}) => ids.includes(id))
    .map(({reference}) => reference)
    .join(', ')
}

/**
 * Turns issued findings back into drafts. Drafts can be edited freely, so this is refused once another record refers to
 * a finding's text.
 * @throws Refusal conflict: a finding has a response, a follow-up, a receipt or an amendment
 */
export async function revertFindingsToDraft(tx: Tx, rows: readonly FindingTable[], reason: string): Promise<void> {
  for (const {id, issuedOn} of rows) {
    if (issuedOn === null) continue
    const row = await findings.locked(tx, id, null)
    const editions = (await listFindingEditions(tx.db, id)).filter(({state}) => state !== 'dropped')
    const later = [...editions, ...(await listFindingResponses(tx.db, id)), ...(await listFindingFollowUps(tx.db, id))]
    if (later.length > 0 || (await listFindingReceipts(tx.db, id)).length > 0)
      throw conflict('auditCorrection.problem.draftAnswered')
    await findings.change(
      tx,
      row,
      {state: 'draft', issuedOn: null, answerDueOn: null, letterId: null, letterDueOn: null},
      'issue-withdrawn',
      {reason},
    )
  }
}

/**
 * Attaches a file to a finding, such as evidence or the letter that reported it.
 * @throws Refusal not-found, forbidden; conflict: the finding is closed or withdrawn; invalid at `file`: too large, or
 * not an accepted type
 */
export async function attachFindingFile(tx: Tx, id: string, {name, content}: Upload): Promise<void> {
  const row = await loadFindingForAttachments(tx, id)
  await storeFile(tx, {name, content, subject: 'Finding', subjectId: id, unitId: row.unitId})
}

/** Removes a file from a draft finding. Files cannot be removed once the finding is issued. */
export async function removeFindingFile(tx: Tx, id: string, fileId: string): Promise<void> {
  const row = await loadFindingForAttachments(tx, id)
  if (row.state !== 'draft') throw conflict('finding.problem.notADraft')
  const files = await filesOfRecord(tx.db, 'Finding', id)
  if (!files.some((file) => file.id === fileId)) throw notFound()
  await removeFile(tx, fileId)
}

async function loadFindingForAttachments(tx: Tx, id: string) {
  const row = orNotFound(await findInspectableFinding(tx.db, tx.ability, id))
  tx.require('draft', 'Finding', row)
  await assertNotBarredFromFinding(tx, row)
  if (row.state === 'closed' || row.state === 'withdrawn') throw conflict('finding.problem.over')
  if (row.engagementId !== null)
    await requireTeamMember(tx, await lockOpenEngagement(tx, row.engagementId, 'work', null))
  return row
}
