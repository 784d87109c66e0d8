import {type Ability, type Action, can, type Deps, hasRole, type Reader, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, invalid, invalidField, notFound, pluckIds} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {loadOfficialPositionsOnDate, provinceOfUnit} from '#modules/personnel'
import {
  correctPriorPaperApproval,
  createApprovalSigningPolicyLoader,
  withdrawPriorPaperApproval,
} from '#services/approvals'
import {attachUploads, filesOfRecord} from '#services/files'
import {
  buildSigningPolicyForOffices,
  formatOfficePosition,
  listPaperEntries,
  loadOfficeNames,
  recordSignature,
  removeScans,
  type SignatureHandler,
  withdrawSignatures,
} from '#services/signatures'
import type {Day} from '#thai'
import type {Input, Upload} from '#web'
import {type IntegrityRecordChange, requireStateAllowsChange} from '../record-changes.ts'
import {archiveGiftReport} from './archive.actions.ts'
import type {
  GiftCompletenessInput,
  GiftReasonInput,
  GiftReportForwardingInput,
  GiftReportInput,
  GiftReturnOrHandoverInput,
  GiftRulingInput,
  PaperGiftRulingInput,
  paperGiftReportFields,
} from './gift.fields.ts'
import {giftById, giftPolicies, gifts, isGiftRuledOnPaper} from './gift.store.ts'
import {giftPath, giftPolicyDocumentType, giftPolicySubject, giftSubject} from './gift.ts'
import {loadGiftLaw} from './law.ts'
import {validateGiftPolicyDate} from './policy.actions.ts'
import {findRulingSignerName} from './ruling-signer.ts'
import {canKeepGift, isGiftEditable} from './stage.ts'
import type {GiftTable} from './tables.ts'

const attachGiftFiles = (tx: Tx, {id, unitId}: Pick<GiftTable, 'id' | 'unitId'>, files: Upload[]) =>
  attachUploads(tx, files, {subject: giftSubject, subjectId: id, unitId})

function buildGiftColumns({firstItem, furtherItems, files: _, ...input}: GiftReportInput) {
  const items = [...firstItem, ...furtherItems].flatMap(({what, kind, value}) =>
    what === null || value === null ? [] : {what, kind: kind ?? 'goods', value},
  )
  return {...input, items: JSON.stringify(items), amount: items.reduce((sum, {value}) => sum + value, 0)}
}

/**
 * Records the user's own report of a gift.
 * @returns the gift's ID
 * @throws Refusal forbidden, invalid
 */
export async function reportGift(tx: Tx, deps: Deps, input: GiftReportInput): Promise<string> {
  const {db, actor, today} = tx
  const accountId = actor.accountId ?? ''
  const {officialId} = actor
  tx.require('report', giftSubject, {accountId, officialId})
  const [post] = await loadOfficialPositionsOnDate(db, officialId ? [officialId] : [], today)
  const unitId = post ? await provinceOfUnit(db, post.agencyId) : await findRootUnitId(db)
  if (!unitId) throw notFound()
  const ofGovernor = hasRole(actor, 'governor')
  const reporter = {
    reporter: post?.name ?? actor.name,
    post: ofGovernor ? formatOfficePosition('governor', await loadOfficeNames(deps, db, unitId)) : (post?.post ?? null),
    agency: post?.agency ?? null,
    ofGovernor: Number(ofGovernor),
  }
  const row = {
    unitId,
    accountId,
    officialId,
    ...reporter,
    ...buildGiftColumns(input),
    reportedOn: today,
    state: 'reported',
  } as const
  const id = await gifts.add(tx, 'report', row, 'reported')
  await attachGiftFiles(tx, {id, unitId}, input.files)
  return id
}

export const ownGiftReportCorrection = gifts.correction({
  action: 'report',
  guard: (_, gift) => requireStateAllowsChange({isOpen: isGiftEditable}, gift),
  async apply(tx, gift, input: GiftReportInput) {
    await gifts.change(tx, gift, buildGiftColumns(input))
    await attachGiftFiles(tx, gift, input.files)
  },
})

type Ruling = Pick<GiftTable, 'ruling' | 'rulingWords' | 'decidedOn' | 'decidedByName'>

function applyRuling(tx: Tx, gift: GiftTable, ruling: Ruling, verb: string): Promise<void> {
  const kept = ruling.ruling === 'kept' && ({outcome: 'kept', settledOn: ruling.decidedOn} as const)
  return gifts.change(tx, gift, {...ruling, ...kept, state: kept || gift.outcome ? 'closed' : 'decided'}, verb)
}

const awaitsSending = ({state, ofGovernor, sentUpOn}: GiftTable) =>
  state !== 'withdrawn' && ofGovernor === 1 && !sentUpOn

const changeDefinitions = {
  decision: {action: 'decide', isOpen: ({state}) => state === 'reported'},
  sending: {action: 'record', isOpen: awaitsSending},
  'paper-decision': {action: 'record', isOpen: (gift) => gift.state === 'reported' && !awaitsSending(gift)},
  settlement: {action: 'settle', isOpen: ({state, outcome}) => state !== 'withdrawn' && outcome === null},
  correction: {action: 'record', isOpen: ({state}) => state !== 'withdrawn'},
  completeness: {action: 'record', isOpen: ({state}) => state !== 'withdrawn'},
  withdrawal: {action: 'report', isOpen: isGiftEditable},
} satisfies Record<string, IntegrityRecordChange<GiftTable, 'Gift'>>

export const giftActionDefinitions = {
  subject: giftSubject,
  words: 'gift',
  address: giftPath,
  all: changeDefinitions,
} as const

const lockGiftForChange = async (tx: Tx, name: keyof typeof changeDefinitions, id: string, version: number) =>
  requireStateAllowsChange<GiftTable>(
    changeDefinitions[name],
    await gifts.lockForUpdate(tx, id, changeDefinitions[name].action, version),
  )

export async function recordGiftRuling(
  tx: Tx,
  deps: Deps,
  id: string,
  {version, ...input}: GiftRulingInput,
): Promise<void> {
  const gift = await lockGiftForChange(tx, 'decision', id, version)
  await applyRuling(tx, gift, {...input, decidedOn: tx.today, decidedByName: tx.actor.name}, 'decided')
  await archiveGiftReport(tx, deps, id)
}

export async function sendGiftReportToMinistry(
  tx: Tx,
  deps: Deps,
  id: string,
  sending: GiftReportForwardingInput,
): Promise<void> {
  const {version, files, scan, signerChanges, ...input} = sending
  const gift = await lockGiftForChange(tx, 'sending', id, version)
  await gifts.change(tx, gift, input, 'sent-up')
  await archiveGiftReport(tx, deps, id, {on: input.sentUpOn, scan, signerChanges})
  await attachGiftFiles(tx, gift, files)
}

export async function recordGiftRulingFromPaper(tx: Tx, deps: Deps, id: string, ruling: PaperGiftRulingInput) {
  const {version, files, letter, scan, signerChanges, ...input} = ruling
  const gift = await lockGiftForChange(tx, 'paper-decision', id, version)
  await applyRuling(tx, gift, input, 'decided-on-paper')
  const paper = {signer: input.decidedByName, doneOn: input.decidedOn, paperNumber: null}
  await recordSignature(tx, deps, 'gift-ruled', {subjectId: id, unitId: gift.unitId}, paper, {
    field: 'decidedByName',
  })
  await archiveGiftReport(tx, deps, id, {
    on: input.decidedOn,
    letter,
    scan,
    signerChanges,
    isSamePaper: gift.sentUpOn !== null,
  })
  await attachGiftFiles(tx, gift, files)
}

export async function recordGiftReturnOrHandover(
  tx: Tx,
  deps: Deps,
  id: string,
  {version, files, ...input}: GiftReturnOrHandoverInput,
): Promise<void> {
  const gift = await lockGiftForChange(tx, 'settlement', id, version)
  await gifts.change(tx, gift, {...input, state: gift.state === 'decided' ? 'closed' : gift.state}, 'settled')
  await archiveGiftReport(tx, deps, id, {isSamePaper: true})
  await attachGiftFiles(tx, gift, files)
}

/**
 * Records or corrects which required details were missing from an official's gift report, and the date on which the
 * official supplied them.
 */
export async function recordGiftReportCompleteness(tx: Tx, id: string, input: GiftCompletenessInput): Promise<void> {
  const gift = await lockGiftForChange(tx, 'completeness', id, input.version)
  const itemsMissing = input.itemsMissing.length > 0 ? JSON.stringify([...new Set(input.itemsMissing)]) : null
  await gifts.change(tx, gift, {itemsMissing, completedOn: input.completedOn})
}

export async function withdrawGift(tx: Tx, id: string, {version, reason}: GiftReasonInput): Promise<void> {
  await gifts.change(tx, await lockGiftForChange(tx, 'withdrawal', id, version), {state: 'withdrawn'}, 'withdrawn', {
    reason,
  })
}

/**
 * Lists a gift report's attachments. If the report was signed on paper and entered later, the scans of that paper are
 * excluded, because a separate form corrects them.
 */
export async function listGiftAttachments(db: Reader, id: string) {
  const entries = await listPaperEntries(db, {subject: giftSubject, id})
  return (await filesOfRecord(db, giftSubject, id)).filter(
    (file) => !entries.some(({scans}) => scans.includes(file.id)),
  )
}

/**
 * HR's correction of a gift report, possible at any stage.
 * @throws Refusal conflict if the ruling was to keep the gift, and the corrected gift could not be kept
 */
export const giftReportCorrection = gifts.correction({
  action: changeDefinitions.correction.action,
  guard: (_, gift) => requireStateAllowsChange<GiftTable>(changeDefinitions.correction, gift),
  async apply(
    tx,
    gift,
    {reason, wrongScans, ...input}: GiftReportInput & ReasonOnlyInput & {wrongScans: string[]},
    {deps},
  ) {
    const columns = buildGiftColumns(input)
    if (gift.ruling === 'kept' && !canKeepGift({...gift, ...columns}, await loadGiftLaw(deps, tx.db)))
      throw conflict('gift.problem.rulingFirst')
    const attached = pluckIds(await listGiftAttachments(tx.db, gift.id))
    if (!wrongScans.every((fileId) => attached.includes(fileId))) throw invalidField('wrongScans', 'form.choiceUnknown')
    await removeScans(tx, giftSubject, gift.id, {wrongScans, reason})
    await gifts.change(tx, gift, columns, 'changed', {reason})
    await archiveGiftReport(tx, deps, gift.id, {reason, isSamePaper: true})
    await attachGiftFiles(tx, gift, input.files)
  },
})

export const giftStepNames = ['sending', 'ruling', 'settlement', 'withdrawal'] as const
type Step = (typeof giftStepNames)[number]

const clearedSettlementColumns = {outcome: null, settledOn: null, settledWords: null}
const clearedColumnsByStep = {
  sending: {sentUpOn: null, sentUpTo: null, sentUpLetter: null},
  ruling: {ruling: null, rulingWords: null, decidedOn: null, decidedByName: null},
  settlement: clearedSettlementColumns,
  withdrawal: {},
}

/**
 * Lists the steps of a gift report that the user may withdraw. Only those who may record a step can withdraw it, so HR
 * cannot undo a ruling that the governor made in Mukda.
 */
export async function listWithdrawableGiftSteps(db: Reader, ability: Ability, gift: GiftTable): Promise<Step[]> {
  const may = (action: Action<'Gift'>) => can(ability, action, giftSubject, gift)
  if (gift.state === 'withdrawn') return gift.accountId && may('report') ? ['withdrawal'] : []
  const steps: Step[] = []
  if (gift.sentUpOn && may('record')) steps.push('sending')
  if (gift.ruling && (may('decide') || (may('record') && (await isGiftRuledOnPaper(db, gift.id))))) steps.push('ruling')
  if (gift.outcome && gift.outcome !== 'kept' && may('settle')) steps.push('settlement')
  return steps
}

/** Withdraws one step of a gift report, so that it can be recorded again. The other steps remain. */
export const giftStepWithdrawal = gifts.withdrawal({
  action: 'read',
  async apply(tx, gift, {step, reason}: ReasonOnlyInput & {step: Step}, {deps}) {
    if (!(await listWithdrawableGiftSteps(tx.db, tx.ability, gift)).includes(step))
      throw invalidField('step', 'form.choiceUnknown')
    const changes = {
      ...clearedColumnsByStep[step],
      ...(step === 'ruling' && gift.outcome === 'kept' && clearedSettlementColumns),
    }
    const {ruling, outcome} = {...gift, ...changes}
    const state = ruling === null ? 'reported' : outcome === null ? 'decided' : 'closed'
    await gifts.change(tx, gift, {...changes, state}, 'taken-back', {reason})
    await archiveGiftReport(tx, deps, gift.id, {reason, isSamePaper: step !== 'sending'})
    if (step === 'ruling') await withdrawSignatures(tx, {subjectId: gift.id})
  },
})

/**
 * Loads an official's details as a gift's reporter on a date, and checks that the user may record that official's
 * gifts.
 * @throws Refusal not-found
 */
export async function requireGiftReporter(db: Reader, ability: Ability, officialId: string, day: Day) {
  const [official] = await loadOfficialPositionsOnDate(db, [officialId], day)
  if (!official) throw notFound()
  const {name: reporter, post, agency, agencyId} = official
  const owner = {unitId: await provinceOfUnit(db, agencyId), accountId: null, officialId}
  if (!can(ability, 'record', giftSubject, owner)) throw notFound()
  return {...owner, reporter, post, agency, ofGovernor: post?.startsWith('ผู้ว่าราชการจังหวัด') ? 1 : 0}
}

/**
 * Records a gift report that an official signed on paper.
 * @returns the gift's ID
 */
export async function recordGiftReport(
  tx: Tx,
  deps: Deps,
  officialId: string,
  input: Input<typeof paperGiftReportFields>,
) {
  const {doneOn, paperNumber, scans, ...report} = input
  const reporter = await requireGiftReporter(tx.db, tx.ability, officialId, doneOn)
  const {unitId} = reporter
  const id = await gifts.add(
    tx,
    null,
    {...reporter, ...buildGiftColumns(report), reportedOn: doneOn, state: 'reported'},
    'reported',
  )
  await recordSignature(tx, deps, 'gift-reported', {subjectId: id, unitId}, {doneOn, paperNumber, scans, signer: null})
  await attachGiftFiles(tx, {id, unitId}, report.files)
  return id
}

export const giftReportOnPaperHandler: SignatureHandler = {
  label: 'gift.one',
  subject: giftSubject,
  async mayKeep(db, ability, {subjectId}) {
    const gift = await gifts.one(db, ability, subjectId)
    return gift !== undefined && can(ability, 'record', giftSubject, gift)
  },
  async correct(tx, {subjectId}, {doneOn, paperNumber}, deps) {
    const gift = await gifts.locked(tx, subjectId, null)
    await gifts.change(tx, gift, {reportedOn: doneOn})
    await archiveGiftReport(tx, deps, subjectId, {letter: paperNumber, isSamePaper: true})
  },
  async withdraw(tx, {subjectId}, reason, deps) {
    const gift = await gifts.locked(tx, subjectId, null)
    if (gift.ruling && !(await isGiftRuledOnPaper(tx.db, subjectId))) throw conflict('gift.problem.rulingFirst')
    await gifts.change(tx, gift, {state: 'withdrawn'}, 'withdrawn', {reason})
    await archiveGiftReport(tx, deps, subjectId, {reason, isSamePaper: true})
  },
}

/**
 * Handles a ruling on a gift that was signed on paper and entered later. No one in the province may rule on a gift that
 * the governor received.
 */
export const giftRulingOnPaperHandler: SignatureHandler = {
  label: 'gift.field.ruling',
  subject: giftSubject,
  async power(typing, {subjectId, unitId}) {
    const {reporter: name, accountId, officialId, ofGovernor, ruling} = await giftById(typing.db, subjectId)
    return {
      ...buildSigningPolicyForOffices(typing, {offices: ofGovernor ? [] : ['governor'], unitId, matter: 'gift-ruled'}),
      findExpectedName: () => findRulingSignerName(typing, typing.db, subjectId),
      concerned: [{name, accountId, officialId}],
      facts: ruling ? [{label: 'gift.field.ruling', value: {key: `gift.ruling.${ruling}`}}] : [],
    }
  },
}

export const giftPolicyOnPaperHandler: SignatureHandler = {
  label: 'giftPolicy.state.declared',
  subject: giftPolicySubject,
  power: createApprovalSigningPolicyLoader(giftPolicyDocumentType),
  mayKeep: async (_, ability, {unitId}) => can(ability, 'propose', giftPolicySubject, {unitId}),
  async correct(tx, entry, facts, deps) {
    const policy = await giftPolicies.locked(tx, entry.subjectId, null)
    const problems = validateGiftPolicyDate({...policy, ...facts}, tx.today)
    if (problems.length > 0) throw invalid(problems)
    await giftPolicies.change(tx, policy, {declaredOn: facts.doneOn, signatureId: entry.id})
    await correctPriorPaperApproval(tx, deps, entry, facts)
  },
  async withdraw(tx, entry, reason) {
    const policy = await giftPolicies.locked(tx, entry.subjectId, null)
    await withdrawPriorPaperApproval(tx, entry, reason)
    await giftPolicies.change(tx, policy, {state: 'draft', declaredOn: null, signatureId: null}, 'changed', {reason})
  },
}
