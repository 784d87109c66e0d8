// The page of the work programme: its procedures and their progress, its signatures, and what prevents its approval.

import {can, canSome, type Translate} from '#core'
import {newId, readJson} from '#lib'
import {callout, confirmButton, formModel, type PageViewerContextWithActor, pageHead} from '#web'
import type {EarlierEngagement} from '../engagement/earlier.store.ts'
import {formatEngagementAgencies} from '../engagement/engagement.store.ts'
import {
  engagementPath,
  hasReachedState,
  isConsulting,
  isEngagementClosedOrCancelled,
  nextEngagementState,
} from '../engagement/engagement.ts'
import {engagementTabs} from '../engagement/engagement-tabs.page.ts'
import {listEngagementBlockers} from '../engagement/gates.ts'
import type {EngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import type {AuditProcedureTable} from '../engagement/tables.ts'
import {matrixPath} from '../matrix/matrix.ts'
import {matrixRowLink} from '../matrix/matrix-text.ts'
import {getWorkingPaperReadOnlyReason, workingPapersPath} from '../paper/working-paper.ts'
import type {RemainingWorkPeriod} from './due-days.ts'
import {formatDuePeriodNote} from './library.page.ts'
import {
  calculateProcedureProgress,
  findAuditDaysExcluding,
  findResponsibleOfficialId,
  isSameProcedure,
  type ProcedureProgress,
  procedurePath,
  programmePath,
} from './procedure.ts'
import {procedureLibraryPath} from './procedure-template.ts'
import {serialiseCurrentProgramme} from './programme.ts'
import {canWorkOnEngagement, type EngagementWithDetails, programmeEngagementCrumbs} from './programme-loaders.ts'
import {
  findProgrammeReturnForRevision,
  type ProgrammeState,
  programmePreparerIds,
  programmeSignOffs,
  programmeState,
} from './programme-review.ts'
import {findAvailableReviewMethod, listReviewMethodStatuses, type ReviewerEligibilityParams} from './review-method.ts'

/** Lists the work programme's signatures, latest first, each marked with whether it is valid for the current text. */
function buildSignatureRows(file: EngagementWithRelatedRecords, t: Translate) {
  const content = serialiseCurrentProgramme(file)
  return programmeSignOffs(file)
    .map((each) => ({
      role: t(`programme.signature.${each.role}`),
      name: each.name,
      way: each.role === 'preparer' ? null : t(`reviewWay.way.${each.way}`),
      signedOn: each.signedOn,
      edition: each.signedVersion,
      note: each.note,
      checks: (readJson(each.checklist) ?? []).map((item) => t(`programme.check.${item}`)),
      holds: each.content === content,
    }))
    .reverse()
}

const stateTones: Record<ProgrammeState, string> = {
  empty: 'neutral',
  draft: 'neutral',
  submitted: 'info',
  returned: 'attention',
  approved: 'good',
  changed: 'attention',
}

const progressTones: Record<ProcedureProgress, string> = {
  done: 'good',
  'under-way': 'info',
  'not-done': 'neutral',
  late: 'attention',
  'to-do': 'neutral',
}

export const programmeStateBadge = (state: ProgrammeState, t: Translate) => ({
  label: t(`programme.state.${state}`),
  tone: stateTones[state],
})

type ProgrammePageData = EngagementWithDetails & {
  asked: ReviewerEligibilityParams
  earlier: (EarlierEngagement & {procedures: AuditProcedureTable[]; period: RemainingWorkPeriod | null}) | null
}

export function programmePage(
  {engagement, file, asked: params, earlier}: ProgrammePageData,
  reader: PageViewerContextWithActor,
) {
  const {ability, actor, t} = reader
  const {id} = engagement
  const base = programmePath(id)
  const state = programmeState(file)
  const works = canWorkOnEngagement(file, reader)
  const edits = works && !hasReachedState(engagement, 'final-report')
  const missing = earlier?.procedures.filter((each) => !file.procedures.some((there) => isSameProcedure(there, each)))
  const button = (key: string, action: string, values: Record<string, string | number> = {}) =>
    confirmButton({action, label: t(`programme.${key}.label`), what: t(`programme.${key}.what`, values)}, t)
  const reviews =
    state === 'submitted' &&
    !isEngagementClosedOrCancelled(engagement) &&
    can(ability, 'review', 'Engagement', engagement) &&
    findAvailableReviewMethod(params, actor.accountId) !== null
  const writes = works && getWorkingPaperReadOnlyReason(engagement) === null
  const canEditTemplates = edits && can(ability, 'edit', 'ProcedureTemplate', engagement)
  return {
    ...pageHead(t('programme.title'), ...programmeEngagementCrumbs(engagement, t)),
    tabs: engagementTabs(engagement, reader, 'programme'),
    lead: t('programme.lead', {title: engagement.title, agency: formatEngagementAgencies(engagement)}),
    state: programmeStateBadge(state, t),
    add: edits ? `${base}/procedures/new` : null,
    library: edits ? `${base}/library` : null,
    copy:
      edits && earlier && missing && missing.length > 0
        ? {
            ...button('copy', `${base}/copy`, {title: earlier.title, year: earlier.fiscalYear, count: missing.length}),
            follows: [formatDuePeriodNote(earlier.period, t)],
          }
        : null,
    submit: edits && (state === 'draft' || state === 'changed') ? button('submit', `${base}/submission`) : null,
    review: reviews ? `${base}/review` : null,
    sendBack: reviews ? `${base}/return` : null,
    effect: works && canTakeEffect(file, reader) ? button('effect', `${base}/effect`) : null,
    print: file.procedures.length > 0 ? `${base}/print` : null,
    all: canSome(ability, 'read', 'ProcedureTemplate') ? procedureLibraryPath : null,
    planPrint: `${engagementPath(id)}/plan/print`,
    matrix: isConsulting(engagement) ? null : {href: matrixPath(id), count: file.matrix.length},
    notice: buildProgrammeApprovalNotice(file, reader),
    dueDates: buildDueDatesWarning(file, t),
    ways: state === 'submitted' ? listReviewMethodStatuses(params).map((found) => methodRow(found, t)) : [],
    own: state === 'submitted' && !reviews && programmePreparerIds(file).includes(actor.accountId ?? ''),
    signatures: buildSignatureRows(file, t),
    items: file.procedures.map((row, at) =>
      buildProcedureRow(row, at, {file, edits, keeps: canEditTemplates, writes}, reader),
    ),
    next: null,
    total: file.procedures.length,
    empty: {
      why: t('programme.none'),
      todo: edits ? t('programme.noneTodo') : null,
      action: edits ? {label: t('programme.form.new.title'), href: `${base}/procedures/new`} : null,
    },
  }
}

const methodRow = ({way, open, reason}: ReturnType<typeof listReviewMethodStatuses>[number], t: Translate) => ({
  label: t(`reviewWay.way.${way}`),
  badge: {label: t(`reviewWay.state.${open ? 'open' : 'closed'}`), tone: open ? 'good' : 'neutral'},
  reason: t(reason.key, reason.values),
})

/**
 * Whether an approved work programme can now be put into effect. The last unmet precondition may have been resolved on
 * another page.
 */
const canTakeEffect = (file: EngagementWithRelatedRecords, {today}: PageViewerContextWithActor): boolean =>
  nextEngagementState(file.engagement) === 'programme-approved' &&
  listEngagementBlockers('programme-approved', file, today).length === 0

/** Warns of procedures that are due outside the audit's scheduled days, until fieldwork ends. */
export function buildDueDatesWarning(file: EngagementWithRelatedRecords, t: Translate) {
  const items = file.procedures.flatMap(({dueOn, notDoneReason}, at) => {
    const days = notDoneReason === null && findAuditDaysExcluding(dueOn, file)
    return days ? {text: t('programme.dueOutside.item', {...days, number: at + 1}), href: null} : []
  })
  if (items.length === 0 || file.engagement.fieldworkEndedOn !== null) return null
  return {tone: 'attention', title: t('programme.dueOutside.title'), text: null, items}
}

/**
 * Builds the notice about the work programme's approval status. It is shown if the reviewer sent the programme back, if
 * the programme changed after signing, or if it is signed but not yet in effect.
 */
export function buildProgrammeApprovalNotice(
  file: EngagementWithRelatedRecords,
  {today, t}: Pick<PageViewerContextWithActor, 'today' | 't'>,
) {
  const state = programmeState(file)
  const sentBack = state === 'approved' ? undefined : findProgrammeReturnForRevision(file)
  if (sentBack) {
    const title = t('programme.sentBack', {name: sentBack.name, day: sentBack.signedOn})
    return callout('attention', title, sentBack.note)
  }
  if (state === 'changed') return callout('attention', t('programme.changedSince'), t('programme.changedSinceText'))
  if (state !== 'approved' || nextEngagementState(file.engagement) !== 'programme-approved') return null
  const blocks = listEngagementBlockers('programme-approved', file, today)
  if (blocks.length === 0) return null
  const items = blocks.map(({message, href}) => ({text: t(message.key, message.values), href}))
  return {tone: 'attention', title: t('programme.blocked'), text: null, items}
}

/**
 * The engagement file and the user's permissions for a procedure's row: to edit it (`edits`), save it to the library
 * (`keeps`) and create working papers (`writes`).
 */
type ProcedureRowContext = {file: EngagementWithRelatedRecords; edits: boolean; keeps: boolean; writes: boolean}

function buildProcedureRow(
  row: AuditProcedureTable,
  at: number,
  {file, edits, keeps, writes}: ProcedureRowContext,
  {today, t}: PageViewerContextWithActor,
) {
  const {engagement, small, papers, procedures} = file
  const path = procedurePath(engagement.id, row.id)
  const progress = calculateProcedureProgress(row, papers, today)
  const own = papers.filter(({procedureId}) => procedureId === row.id)
  const move = (to: 'up' | 'down', possible: boolean) =>
    edits && possible
      ? {
          action: `${path}/position`,
          to,
          up: to === 'up',
          label: t(`programme.move.${to}`, {subject: row.subject}),
          form: formModel({fields: [], submission: newId()}, {}, [], t),
        }
      : null
  return {
    id: row.id,
    number: at + 1,
    subject: row.subject,
    purpose: row.purpose,
    what: row.what,
    population: row.population,
    sample: row.sample,
    who: small.member.find(({who}) => who === findResponsibleOfficialId(row, file))?.whoName ?? null,
    dueOn: row.dueOn,
    progress: {label: t(`programme.progress.${progress}`), tone: progressTones[progress]},
    notDoneReason: row.notDoneReason,
    risks: file.matrix.filter(({procedureIds}) => procedureIds.includes(row.id)).map((each) => matrixRowLink(each, t)),
    papers: own.map(({id, reference, title}) => ({
      label: `${reference} ${title}`,
      href: `${engagementPath(engagement.id)}/papers/${id}`,
    })),
    newPaper:
      writes && own.length === 0 && row.notDoneReason === null
        ? `${workingPapersPath(engagement.id)}/new?procedure=${row.id}`
        : null,
    edit: edits ? `${path}/edit` : null,
    up: move('up', at > 0),
    down: move('down', at < procedures.length - 1),
    notDone: edits && row.notDoneReason === null && own.length === 0 ? `${path}/not-done` : null,
    resume:
      edits && row.notDoneReason !== null
        ? confirmButton(
            {
              action: `${path}/not-done/removal`,
              label: t('programme.resume.label'),
              what: t('programme.resume.what'),
              version: row.version,
            },
            t,
          )
        : null,
    keep: keeps
      ? confirmButton({action: `${path}/library`, label: t('programme.keep.label'), what: t('programme.keep.what')}, t)
      : null,
    removal:
      edits && own.length === 0
        ? confirmButton(
            {
              action: `${path}/removal`,
              label: t('programme.removal.label'),
              what: t('programme.removal.what', {subject: row.subject}),
              danger: true,
            },
            t,
          )
        : null,
  }
}
