import {assertVersionUnchanged, can, type Deps, type NewRow, type Office, type Reader, type Tx} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import {
  type ApprovalResult,
  type ApprovalSubmissionInput,
  correctPriorPaperApproval,
  findExpectedSignerName,
  submitForApproval,
  withdrawPriorPaperApproval,
} from '#services/approvals'
import {archiveIssuedDocument, archiveSignedDocument, type SignedOriginalScanInput} from '#services/documents'
import {announcementRegisterCode, validateEnteredDocumentNumber} from '#services/registers'
import {readSetting} from '#services/settings'
import {
  buildSigningPolicyForOffices,
  type PaperEntryTarget,
  recordSignature,
  type ScannedPaper,
  type SignatureHandler,
  type SignerCheckContext,
  type SigningCapacity,
} from '#services/signatures'
import {addDays, addMonths, type Day, fiscalYearStart} from '#thai'
import type {AppraisalRoundState, AppraisalRoundTable} from '../appraisal/tables.ts'
import {hundredPercentWeight} from '../decimal.ts'
import {roundAnnouncementTemplate} from './announcement.paper.ts'
import {listAnnouncementNumberConfirmations} from './announcement-number.ts'
import {type Competencies, competencyPositionTypes, getDefaultCompetencies} from './competencies.ts'
import type {RoundPublicationInput, RoundRulesInput} from './round.fields.ts'
import {appraisalRounds, listAppraisableUnits, listAppraisalRoundsOfUnit, roundById} from './round.store.ts'
import {appraisalRoundApprovalKindName, parseRatingBands, roundSubject, toAppraisalRoundRecordRef} from './round.ts'
import {appraisedStaffKinds, getAppraisalScheme, listAppraisalPeriods} from './scheme.ts'

/**
 * Loads the office's own score thresholds for each appraisal rating, as JSON keyed by staff category. A round that is
 * already announced uses its own thresholds instead.
 */
export async function loadOfficeRatingBands(db: Reader, today: Day): Promise<Record<string, string>> {
  const staffKind = 'พนักงานราชการ'
  const setting = await readSetting(db, 'appraisal.employeeBands', today)
  if (setting === '') return {}
  const limits = setting.split(',').map((score) => Math.round(Number(score) * 100))
  const bands = getAppraisalScheme(staffKind, today).bands.map(({grade}, at) => ({grade, from: limits[at] ?? 0}))
  return {[staffKind]: JSON.stringify(bands)}
}

type CreateRoundsInput = {unitId: string; fiscalYear: number}

/**
 * Makes the missing rounds of a fiscal year for every kind of staff. Each takes over the rules of the round before it.
 * @returns how many were made @throws Refusal invalid at `unitId`; at `fiscalYear`: nothing is missing
 */
export async function createAppraisalRounds(tx: Tx, {unitId, fiscalYear}: CreateRoundsInput): Promise<number> {
  const units = await listAppraisableUnits(tx.db, tx.ability)
  if (!units.some(({id}) => id === unitId)) throw invalidField('unitId', 'form.choiceUnknown')
  tx.require('edit', roundSubject, {unitId})
  const existing = await listAppraisalRoundsOfUnit(tx.db, unitId)
  const bands = await loadOfficeRatingBands(tx.db, tx.today)
  const rows = appraisedStaffKinds.flatMap((staffKind) =>
    listMissingPeriods(existing, staffKind, fiscalYear).map((period): NewRow<'appraisalRound'> => {
      const earlier = existing.find(
        (each) => each.staffKind === staffKind && each.startsOn < period.startsOn && !each.destroyedOn,
      )
      return {
        unitId,
        staffKind,
        fiscalYear,
        ...period,
        ...(earlier ? copyRoundRules(earlier) : buildDefaultRules(staffKind, fiscalYear)),
        ...(bands[staffKind] && {bands: bands[staffKind]}),
        agreedBy: addDays(addMonths(period.startsOn, 1), -1),
        scoredBy: addDays(period.endsOn, 10),
        reviewedBy: addDays(period.endsOn, 17),
        acknowledgedBy: addMonths(period.endsOn, 1),
        state: 'draft',
      }
    }),
  )
  if (rows.length === 0) throw invalidField('fiscalYear', 'appraisalRound.problem.there')
  await appraisalRounds.addAll(tx, rows, 'made')
  return rows.length
}

const copyRoundRules = (earlier: AppraisalRoundTable) => ({
  method: earlier.method,
  resultsWeight: earlier.resultsWeight,
  behaviourWeight: earlier.behaviourWeight,
  probationResultsWeight: earlier.probationResultsWeight,
  probationBehaviourWeight: earlier.probationBehaviourWeight,
  bands: earlier.bands,
  competencies: earlier.competencies,
  lateLimit: earlier.lateLimit,
})

function buildDefaultRules(staffKind: string, fiscalYear: number) {
  const {method, resultsWeight, probationResultsWeight, bands} = getAppraisalScheme(
    staffKind,
    fiscalYearStart(fiscalYear),
  )
  return {
    method,
    resultsWeight,
    behaviourWeight: hundredPercentWeight - resultsWeight,
    probationResultsWeight,
    probationBehaviourWeight: hundredPercentWeight - probationResultsWeight,
    bands: JSON.stringify(bands),
    competencies: JSON.stringify(getDefaultCompetencies()),
    lateLimit: null,
  }
}

/**
 * Locks an appraisal round that the user may edit.
 * @throws Refusal not-found or forbidden; conflict if its status is not one of `states`.
 */
export async function lockEditableAppraisalRound(
  tx: Tx,
  id: string,
  ...states: AppraisalRoundState[]
): Promise<AppraisalRoundTable> {
  const round = await appraisalRounds.lockForUpdate(tx, id, 'edit', null)
  if (!states.includes(round.state)) throw conflict(`appraisalRound.problem.state.${round.state}`)
  return round
}

/**
 * Updates a draft appraisal round's rules, such as rating bands and competencies, before they are announced.
 * @throws Refusal conflict: no longer a draft, or changed by somebody else
 */
export async function updateAppraisalRoundRules(tx: Tx, id: string, input: RoundRulesInput): Promise<void> {
  const round = await lockEditableAppraisalRound(tx, id, 'draft')
  const {bands, forAll, byType, version, ...rules} = input
  assertVersionUnchanged(round, version)
  const grades = parseRatingBands(round).map(({grade}, at) => ({grade, from: bands[at]?.from ?? 0}))
  const competencies: Competencies = {
    forAll,
    byType: Object.fromEntries(
      competencyPositionTypes.map((type, at) => [type, distinctLines(byType[at]?.names ?? '')]),
    ),
  }
  const changes = {...rules, bands: JSON.stringify(grades), competencies: JSON.stringify(competencies)}
  await appraisalRounds.change(tx, round, changes, 'settled')
}

const distinctLines = (text: string) => [...new Set(text.split('\n').map((line) => line.trim()))].filter(Boolean)

/** Removes a round that was made but never used. @throws Refusal conflict: its announcement is under way or decided */
export const roundWithdrawal = appraisalRounds.withdrawal({
  async lock(tx, id, version) {
    const round = await lockEditableAppraisalRound(tx, id, 'draft')
    if (version !== null) assertVersionUnchanged(round, version)
    return round
  },
})

/**
 * Submits a round's announcement for approval.
 * @returns The ID of the approval request.
 */
export async function proposeRound(tx: Tx, deps: Deps, id: string, input: ApprovalSubmissionInput): Promise<string> {
  const round = await lockEditableAppraisalRound(tx, id, 'draft')
  await appraisalRounds.change(tx, round, {state: 'proposed'}, 'proposed')
  return submitForApproval(tx, deps, {matter: appraisalRoundApprovalKindName, subjectId: id, ...input})
}

/**
 * Updates a round when the approval request for its announcement ends. After a rejection or return, the round is a
 * draft again.
 */
export async function finishRoundApproval(tx: Tx, id: string, {state, on, decisionId}: ApprovalResult): Promise<void> {
  const round = await appraisalRounds.locked(tx, id, null)
  if (round.state !== 'proposed') throw notFound()
  const isApproved = state === 'approved'
  const settled = {state: isApproved ? 'approved' : 'draft', approvedOn: isApproved ? on : null, decisionId} as const
  await appraisalRounds.change(tx, round, settled, state, {after: {day: on}})
}

/**
 * Undoes `finishRoundApproval`, so that the round awaits approval again.
 * @throws Refusal conflict if it has been announced.
 */
export async function reopenRound(tx: Tx, id: string): Promise<void> {
  const round = await appraisalRounds.locked(tx, id, null)
  if (round.state !== 'draft' && round.state !== 'approved') throw conflict('decision.problem.tookEffect')
  await appraisalRounds.change(tx, round, {state: 'proposed', approvedOn: null}, 'proposed')
}

/**
 * Records the number and day of the announcement.
 * @throws Refusal invalid: the day lies before the approval, or in the future
 */
export async function announceRound(
  tx: Tx,
  deps: Deps,
  id: string,
  input: RoundPublicationInput & SignedOriginalScanInput,
): Promise<void> {
  const round = await lockEditableAppraisalRound(tx, id, 'approved')
  const {version, scan, signerChanges, announcedOn, announcementNumber} = input
  const published = {announcedOn, announcementNumber}
  assertVersionUnchanged(round, version)
  await assertValidAnnouncementNumber(tx, round, 'announcementNumber', {
    text: published.announcementNumber,
    on: published.announcedOn,
  })
  await appraisalRounds.change(tx, round, {...published, state: 'announced'}, 'announced')
  const issued = {subjectId: id, record: toAppraisalRoundRecordRef(round), on: published.announcedOn}
  await archiveSignedDocument(tx, deps, roundAnnouncementTemplate, issued, {scan, signerChanges})
}

/**
 * Validates an announcement's number against the register of announcements, which only a province-wide round has.
 * @throws Refusal invalid on `field`.
 */
export async function assertValidAnnouncementNumber(
  tx: Tx,
  {unitId}: AppraisalRoundTable,
  field: string,
  typed: {text: string; on: string},
) {
  const problem = await validateEnteredDocumentNumber(
    tx.db,
    {provinceId: unitId, code: announcementRegisterCode},
    {...typed, cited: true},
  )
  if (problem) throw invalidField(field, problem.key, problem.values)
}

export const mayEditRound = (ability: Tx['ability'], round: Pick<AppraisalRoundTable, 'unitId'>): boolean =>
  can(ability, 'edit', roundSubject, round)

type SignedAnnouncementInput = ScannedPaper & {
  paperNumber: string
  signer: string
  signerCapacity?: SigningCapacity | null
  signerPost: string | null
  version: number
}

/**
 * Records a round's announcement that was signed on paper before it was entered in Mukda.
 * @throws Refusal invalid on `doneOn` or `paperNumber`; conflict unless the round is a draft.
 */
export async function recordRoundAnnouncementFromPaper(
  tx: Tx,
  deps: Deps,
  id: string,
  input: SignedAnnouncementInput,
): Promise<void> {
  const round = await lockEditableAppraisalRound(tx, id, 'draft')
  assertVersionUnchanged(round, input.version)
  const {doneOn, paperNumber} = input
  const earlier = await recordSignature(tx, deps, 'appraisal-announced', {subjectId: id, unitId: round.unitId}, input)
  await assertValidAnnouncementNumber(tx, round, 'paperNumber', {text: paperNumber, on: doneOn})
  await appraisalRounds.change(tx, round, {state: 'proposed'}, 'proposed')
  const route = (await roundById(tx.db, id))?.unitKind === 'province' ? 'governor' : 'unit-head'
  await submitForApproval(tx, deps, {
    matter: appraisalRoundApprovalKindName,
    subjectId: id,
    route,
    note: null,
    earlier,
  })
  const announced = {state: 'announced', announcedOn: doneOn, announcementNumber: paperNumber} as const
  await appraisalRounds.change(tx, await appraisalRounds.locked(tx, id, null), announced, 'announced')
  await archiveIssuedDocument(tx, deps, roundAnnouncementTemplate, id, {on: doneOn})
}

export const canManageRoundPaperRecord: NonNullable<SignatureHandler['mayKeep']> = async (db, ability, {subjectId}) => {
  const round = await roundById(db, subjectId)
  return round !== undefined && mayEditRound(ability, round)
}

/**
 * Returns who may sign a round's documents on paper: the governor, the positions in `others` and, for an agency's own
 * round, its head.
 */
export async function loadRoundSigningPolicy(
  typing: SignerCheckContext,
  {subjectId, unitId}: PaperEntryTarget,
  others: Office[] = [],
) {
  const heads =
    (await roundById(typing.db, subjectId))?.unitKind === 'province' ? [] : (['unit-head', 'head-of-office'] as const)
  const query = {
    offices: [...heads, 'governor', ...others] satisfies Office[],
    unitId,
    matter: appraisalRoundApprovalKindName,
  }
  return {
    ...buildSigningPolicyForOffices(typing, query),
    findExpectedName: (day: Day) => findExpectedSignerName(typing, {...query, subjectId, day}),
  }
}

export const roundAnnouncementOnPaperHandler: SignatureHandler = {
  label: 'appraisalRound.fromPaper.act',
  subject: roundSubject,
  power: loadRoundSigningPolicy,
  mayKeep: canManageRoundPaperRecord,
  questions: (db, entry, {paperNumber, doneOn}) => listAnnouncementNumberConfirmations(db, entry, paperNumber, doneOn),
  async correct(tx, entry, facts, deps) {
    const round = await lockEditableAppraisalRound(tx, entry.subjectId, 'announced', 'open', 'told')
    const {doneOn, paperNumber} = facts
    if (paperNumber === null) throw invalidField('paperNumber', 'form.required')
    await assertValidAnnouncementNumber(tx, round, 'paperNumber', {text: paperNumber, on: doneOn})
    const days = {approvedOn: doneOn, announcedOn: doneOn}
    await appraisalRounds.change(tx, round, {...days, announcementNumber: paperNumber}, 'announcement-corrected')
    await correctPriorPaperApproval(tx, deps, entry, facts)
    await archiveIssuedDocument(tx, deps, roundAnnouncementTemplate, round.id, {on: doneOn, isSamePaper: true})
  },
  async withdraw(tx, entry, reason) {
    const round = await appraisalRounds.locked(tx, entry.subjectId, null)
    if (round.state !== 'announced') throw conflict('appraisalRound.fromPaper.inUse')
    await withdrawPriorPaperApproval(tx, entry, reason)
    const none = {approvedOn: null, announcedOn: null, announcementNumber: null, decisionId: null}
    await appraisalRounds.change(tx, round, {...none, state: 'draft'}, 'announcement-corrected', {reason})
  },
  async follows(db, {subjectId}, t) {
    const round = await roundById(db, subjectId)
    return [{label: t('appraisalRound.one'), value: round ? t(`appraisalRound.state.${round.state}`) : null}]
  },
}

type ExistingRounds = Awaited<ReturnType<typeof listAppraisalRoundsOfUnit>>

const listMissingPeriods = (existing: ExistingRounds, staffKind: (typeof appraisedStaffKinds)[number], year: number) =>
  listAppraisalPeriods(staffKind, year).filter(
    ({number}) =>
      !existing.some((each) => each.staffKind === staffKind && each.fiscalYear === year && each.number === number),
  )

/** Lists those of the fiscal years in which the unit still lacks a round. */
export async function listYearsLackingRounds(db: Reader, unitId: string, years: readonly number[]): Promise<number[]> {
  const existing = await listAppraisalRoundsOfUnit(db, unitId)
  return years.filter((year) => appraisedStaffKinds.some((kind) => listMissingPeriods(existing, kind, year).length > 0))
}
