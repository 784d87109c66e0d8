// The page of the work programme: its procedures and their progress, its signatures, and what prevents its approval.
import {can, canSome, type Translate} from '#core'
import {newId, readJson} from '#lib'
import {callout, confirmButton, formModel, type PersonalReader, pageHead} from '#web'
import type {Earlier} from '../engagement/earlier.store.ts'
import {engagementPath, hasReached, isConsulting, isOver, nextState} from '../engagement/engagement.ts'
import {engagementTabs} from '../engagement/engagement-tabs.page.ts'
import {blocksBefore} from '../engagement/gates.ts'
import type {EngagementFile} from '../engagement/read-engagement.ts'
import type {AuditProcedureTable} from '../engagement/tables.ts'
import {matrixPath} from '../matrix/matrix.ts'
import {rowLink} from '../matrix/matrix-text.ts'
import {papersPath, whyNotWritten} from '../paper/working-paper.ts'
import type {Period} from './due-days.ts'
import {periodText} from './library.page.ts'
import {type Progress, procedurePath, programmePath, progressOf, sameProcedure} from './procedure.ts'
import {libraryPath} from './procedure-template.ts'
import {contentOf} from './programme.ts'
import {above, type FileRead, mayWork} from './programme-reading.ts'
import {type ProgrammeState, preparersOf, programmeSignOffs, programmeState, returnOf} from './programme-review.ts'
import {type ReviewParams, reviewMethodOf, reviewMethods} from './review-method.ts'

/** Lists the work programme's signatures, latest first, each marked with whether it is valid for the current text. */
function signaturesOf(file: EngagementFile, t: Translate) {
  const content = contentOf(file)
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

const progressTones: Record<Progress, string> = {
  done: 'good',
  'under-way': 'info',
  'not-done': 'neutral',
  late: 'attention',
  'to-do': 'neutral',
}

export const stateBadgeOf = (state: ProgrammeState, t: Translate) => ({
  label: t(`programme.state.${state}`),
  tone: stateTones[state],
})

type ProgrammePageData = FileRead & {
  asked: ReviewParams
  earlier: (Earlier & {procedures: AuditProcedureTable[]; period: Period | null}) | null
}

export function programmePage({engagement, file, asked: params, earlier}: ProgrammePageData, reader: PersonalReader) {
  const {ability, actor, t} = reader
  const {id} = engagement
  const base = programmePath(id)
  const state = programmeState(file)
  const works = mayWork(file, reader)
  const edits = works && !hasReached(engagement, 'final-report')
  const missing = earlier?.procedures.filter((each) => !file.procedures.some((there) => sameProcedure(there, each)))
  const button = (key: string, action: string, values: Record<string, string | number> = {}) =>
    confirmButton({action, label: t(`programme.${key}.label`), what: t(`programme.${key}.what`, values)}, t)
  const reviews =
    state === 'submitted' &&
    !isOver(engagement) &&
    can(ability, 'review', 'Engagement', engagement) &&
    reviewMethodOf(params, actor.accountId) !== null
  const writes = works && whyNotWritten(engagement) === null
  const canEditTemplates = edits && can(ability, 'edit', 'ProcedureTemplate', engagement)
  return {
    ...pageHead(t('programme.title'), ...above(engagement, t)),
    tabs: engagementTabs(engagement, reader, 'programme'),
    lead: t('programme.lead', {title: engagement.title, agency: engagement.agencyName}),
    state: stateBadgeOf(state, t),
    add: edits ? `${base}/procedures/new` : null,
    library: edits ? `${base}/library` : null,
    copy:
      edits && earlier && missing && missing.length > 0
        ? {
            ...button('copy', `${base}/copy`, {title: earlier.title, year: earlier.fiscalYear, count: missing.length}),
            follows: [periodText(earlier.period, t)],
          }
        : null,
    submit: edits && (state === 'draft' || state === 'changed') ? button('submit', `${base}/submission`) : null,
    review: reviews ? `${base}/review` : null,
    sendBack: reviews ? `${base}/return` : null,
    effect: works && takesEffect(file, reader) ? button('effect', `${base}/effect`) : null,
    print: file.procedures.length > 0 ? `${base}/print` : null,
    all: canSome(ability, 'read', 'ProcedureTemplate') ? libraryPath : null,
    planPrint: `${engagementPath(id)}/plan/print`,
    matrix: isConsulting(engagement) ? null : {href: matrixPath(id), count: file.matrix.length},
    notice: programmeNotice(file, reader),
    ways: state === 'submitted' ? reviewMethods(params).map((found) => methodRow(found, t)) : [],
    own: state === 'submitted' && !reviews && preparersOf(file).includes(actor.accountId ?? ''),
    signatures: signaturesOf(file, t),
    items: file.procedures.map((row, at) =>
      procedureOf(row, at, {file, edits, keeps: canEditTemplates, writes}, reader),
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

const methodRow = ({way, open, reason}: ReturnType<typeof reviewMethods>[number], t: Translate) => ({
  label: t(`reviewWay.way.${way}`),
  badge: {label: t(`reviewWay.state.${open ? 'open' : 'closed'}`), tone: open ? 'good' : 'neutral'},
  reason: t(reason.key, reason.values),
})

/**
 * Whether an approved work programme can now be put into effect. The last unmet precondition may have been resolved on
 * another page.
 */
const takesEffect = (file: EngagementFile, {today}: PersonalReader): boolean =>
  nextState(file.engagement) === 'programme-approved' && blocksBefore('programme-approved', file, today).length === 0

/**
 * A notice about the approval: returned with a reason, changed since it was signed, or signed but not yet in effect.
 */
export function programmeNotice(file: EngagementFile, {today, t}: Pick<PersonalReader, 'today' | 't'>) {
  const state = programmeState(file)
  const sentBack = state === 'approved' ? undefined : returnOf(file)
  if (sentBack) {
    const title = t('programme.sentBack', {name: sentBack.name, day: sentBack.signedOn})
    return callout('attention', title, sentBack.note)
  }
  if (state === 'changed') return callout('attention', t('programme.changedSince'), t('programme.changedSinceText'))
  if (state !== 'approved' || nextState(file.engagement) !== 'programme-approved') return null
  const blocks = blocksBefore('programme-approved', file, today)
  if (blocks.length === 0) return null
  const items = blocks.map(({message, href}) => ({text: t(message.key, message.values), href}))
  return {tone: 'attention', title: t('programme.blocked'), text: null, items}
}

/**
 * The engagement file and the user's permissions for a procedure's row: to edit it (`edits`), save it to the library
 * (`keeps`) and create working papers (`writes`).
 */
type Around = {file: EngagementFile; edits: boolean; keeps: boolean; writes: boolean}

function procedureOf(
  row: AuditProcedureTable,
  at: number,
  {file, edits, keeps, writes}: Around,
  {today, t}: PersonalReader,
) {
  const {engagement, small, papers, procedures} = file
  const path = procedurePath(engagement.id, row.id)
  const progress = progressOf(row, papers, today)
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
    who: small.member.find(({who}) => who === row.officialId)?.whoName ?? null,
    dueOn: row.dueOn,
    progress: {label: t(`programme.progress.${progress}`), tone: progressTones[progress]},
    notDoneReason: row.notDoneReason,
    risks: file.matrix.filter(({procedureIds}) => procedureIds.includes(row.id)).map((each) => rowLink(each, t)),
    papers: own.map(({id, reference, title}) => ({
      label: `${reference} ${title}`,
      href: `${engagementPath(engagement.id)}/papers/${id}`,
    })),
    newPaper:
      writes && own.length === 0 && row.notDoneReason === null
        ? `${papersPath(engagement.id)}/new?procedure=${row.id}`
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
