// The page of an import: what it would do or did, what prevents it, and what can be done with it.

import {type Ability, can, canSome, type Translate} from '#core'
import {type Message, newId, readJson} from '#lib'
import type {ImportRemark} from '#lib/tables'
import {isJobActive, type JobProgress} from '#services/jobs'
import {bangkokDay, daysBetween, formatInstant, type Lang} from '#thai'
import {type FormModel, fact, formModel, pageHead} from '#web'
import {ordersPath} from '../order/order.ts'
import {type ImportAction, type ImportState, importPath, importsPath, isImportActionAllowed} from './import.ts'
import {findClearedValueMessages} from './import-cleared.ts'
import {missingOfficialsMessageKey} from './import-missing.ts'
import type {ExceededImportChangeLimit} from './import-moves.ts'
import {datedColumnsBitmask, nameColumnsBitmask} from './import-row.ts'
import type {ImportTable} from './tables.ts'

const formatMessage = (message: Message, t: Translate): string => t(message.key, message.values)

const fileCallouts = (row: ImportTable, t: Translate) => ({
  unreadable: row.state === 'unreadable' ? buildUnreadableCallout(row, t) : null,
  remarks: buildRemarksCallout(
    parseImportWarnings(row).filter(
      (each) => !findClearedValueMessages(each) && each.problem.key !== missingOfficialsMessageKey,
    ),
    'info',
    'import.page.warnings',
    t,
  ),
  cleared: row.state === 'previewed' ? buildClearedCallout(clearedIn(row), t) : null,
})

const clearedIn = (row: ImportTable) =>
  parseImportWarnings(row).flatMap((remark) => {
    const keys = findClearedValueMessages(remark)
    return keys ? {...remark, keys} : []
  })

const buildClearedCallout = (cleared: ReturnType<typeof clearedIn>, t: Translate) =>
  cleared[0] ? buildRemarksCallout(cleared, 'attention', cleared[0].keys.title, t) : null

function buildUnreadableCallout({problems}: ImportTable, t: Translate) {
  const found = readJson(problems ?? '[]')
  const items = found.map(({problem, hint}) => ({
    text: [problem, hint].flatMap((each) => (each ? [formatMessage(each, t)] : [])).join(' '),
    href: null,
  }))
  return {tone: 'attention', title: t('import.page.unreadable'), text: null, items}
}

export const parseImportWarnings = ({warnings}: ImportTable): ImportRemark[] => readJson(warnings ?? '[]')

const maxRemarks = 30

function buildRemarksCallout(found: readonly ImportRemark[], tone: string, title: string, t: Translate) {
  if (found.length === 0) return null
  const items = found.slice(0, maxRemarks).map(({row = 0, problem}) => ({
    text: [problem.key === 'workbook.row.noOfficial' && t('import.touched.rowHidden', {row}), formatMessage(problem, t)]
      .filter(Boolean)
      .join(t('layout.colon')),
    href: null,
  }))
  const more = found.length - items.length
  if (more > 0) items.push({text: t('import.page.moreWarnings', {count: more}), href: null})
  return {tone, title: t(title), text: null, items}
}

const tones = {
  reading: 'info',
  unreadable: 'attention',
  previewed: 'attention',
  applied: 'good',
  reversed: 'neutral',
} as const satisfies Record<ImportState, string>

export const importStatusBadge = (state: ImportState, t: Translate) => ({
  word: state,
  label: t(`import.state.${state}`),
  tone: tones[state],
})

/** An import row whose official was changed by someone else. Details that the user may not see are null. */
export type ConflictingRowView = {
  row: string
  officialId: string | null
  name: string | null
  by: string | null
  at: string | null
}

type ImportPageInput = {
  row: ImportTable
  fileName: string
  job: JobProgress | null
  touched: {count: number; rows: ConflictingRowView[]} | null
  tooMany: ExceededImportChangeLimit | null
  unanswered: number
  /** The form that applies the import. */
  application: FormModel
  ability: Ability
  t: Translate
  lang: Lang
}

/** Everything on the page except the rows and the history. */
export function importPage(seen: ImportPageInput) {
  const {row, fileName, job, t} = seen
  const underWay = isJobActive(job)
  const waits = row.state === 'unreadable' && seen.unanswered > 0
  const asks = waits || (row.state === 'previewed' && seen.unanswered > 0)
  const here = importPath(row.id)
  return {
    ...pageHead(fileName, {label: t('import.title'), href: importsPath}),
    id: row.id,
    href: here,
    version: row.version,
    state: {...importStatusBadge(row.state, t), ...(asks && {label: t('import.state.asking')})},
    sentence: waits ? t('table.sent.look') : leadOf(row, underWay, t),
    outcomes: row.state === 'previewed' ? t('import.page.outcomes', countsOf(row)) : null,
    counts: countsOf(row),
    underWay,
    isOver: row.state === 'applied' || row.state === 'reversed',
    progress: underWay && job ? progressOf(job, t) : null,
    failed: job?.state === 'failed' && job.error ? formatMessage(job.error, t) : null,
    ...fileCallouts(row, t),
    touched: buildConflictCallout(seen),
    orderNeeded: buildOrderRequiredCallout(seen),
    facts: buildDetails(seen),
    ...actionsOf(seen, underWay),
  }
}

const countsOf = ({rowsRead, created, changed, unchanged, refused, warned}: ImportTable) => ({
  read: rowsRead,
  created,
  changed,
  unchanged,
  refused,
  warned,
})

function leadOf(row: ImportTable, underWay: boolean, t: Translate): string {
  const {created, changed, appliedAt, appliedByName, reversedAt, reversedByName} = row
  if (row.state === 'applied')
    return t('import.page.appliedLead', {at: appliedAt ?? '', by: appliedByName ?? '', created, changed})
  if (row.state === 'reversed') return t('import.page.reversedLead', {at: reversedAt ?? '', by: reversedByName ?? ''})
  if (row.state === 'previewed') return t('import.page.previewLead', {read: row.rowsRead})
  return t(row.state === 'reading' || underWay ? 'import.page.readingLead' : 'import.page.unreadableLead')
}

const progressOf = ({state, percent, said}: JobProgress, t: Translate) => ({
  id: 'progress',
  label: t(state === 'waiting' ? 'import.doing.waiting' : 'import.doing.working'),
  percent,
  note: said ? formatMessage(said, t) : null,
})

function buildConflictCallout({row, touched, t}: ImportPageInput) {
  if (!touched) return null
  const items = touched.rows.map(({row: number, officialId, name, by, at}) => ({
    text:
      name === null
        ? t('import.touched.rowHidden', {row: number})
        : by !== null && at !== null
          ? t('import.touched.rowBy', {row: number, name, by, at})
          : t('import.touched.row', {row: number, name}),
    href: officialId ? `/personnel/officials/${officialId}` : null,
  }))
  const more = touched.count - items.length
  if (more > 0) items.push({text: t('import.touched.more', {count: more}), href: null})
  const key = row.state === 'applied' ? 'import.touched.reverse' : 'import.touched.apply'
  return {tone: 'attention', title: t(key, {count: touched.count}), text: null, items}
}

function buildOrderRequiredCallout({tooMany, t}: ImportPageInput) {
  if (!tooMany) return null
  const items = [{text: t('import.orderNeeded.link'), href: ordersPath}]
  return {
    tone: 'attention',
    title: t('import.orderNeeded.title'),
    text: t('import.problem.orderNeeded', tooMany),
    items,
  }
}

function buildDetails({row, fileName, t, lang}: ImportPageInput) {
  const at = (key: string, instant: string | null) =>
    instant ? [fact(t(`import.page.${key}`), formatInstant(instant, lang))] : []
  return [
    fact(t('import.page.file'), fileName),
    fact(t('import.page.sentBy'), row.accountName),
    ...at('sentAt', row.uploadedAt),
    ...at('readAt', row.readAt),
    ...at('appliedAt', row.appliedAt),
    ...at('reversedAt', row.reversedAt),
    ...at('keptUntil', row.expiresAt),
  ]
}

/**
 * Selects the fields that ask when the imported changes took effect. The checkbox that treats only names as corrections
 * appears if the file changes both names and other dated values.
 */
function listTimingFields({columnsChanged}: ImportTable, {list}: FormModel) {
  const changed = [nameColumnsBitmask, datedColumnsBitmask].filter((columns) => columnsChanged & columns)
  return changed.length === 0 ? [] : list.filter(({name}) => name !== 'correctsNames' || changed.length === 2)
}

/**
 * Builds the buttons that are currently available on an import's page, such as apply or undo. Each comes with a
 * description of its effects, which the user must confirm.
 */
function actionsOf({row, ability, tooMany, unanswered, application, t}: ImportPageInput, underWay: boolean) {
  const {created, changed, refused, version} = row
  const may = (verb: ImportAction) =>
    !underWay && isImportActionAllowed(verb, row.state) && can(ability, verb, 'Import', row)
  const form = () => formModel({fields: [], submission: newId(), version}, {}, [], t)
  const at = (noun: string) => `${importPath(row.id)}/${noun}`
  const days = Math.max(0, daysBetween(bangkokDay(row.readAt ?? row.uploadedAt), bangkokDay(row.expiresAt)))
  const effect = (verb: 'apply' | 'reverse') => [
    ...(created > 0 ? [t(`import.${verb}.created`, {count: created})] : []),
    ...(changed > 0 ? [t(`import.${verb}.changed`, {count: changed})] : []),
  ]
  const isEffective = created + changed > 0
  return {
    can: {
      apply: may('apply') && isEffective && tooMany === null,
      preview: may('preview') && row.state !== 'unreadable' && row.fileId !== null,
      reverse: may('reverse') && isEffective,
      remove: may('remove'),
      send: !underWay && row.state === 'unreadable' && canSome(ability, 'create', 'Official'),
      refusedBook: !underWay && row.fileId !== null && refused > 0,
    },
    nothing: row.state === 'previewed' && !isEffective && !underWay ? t('import.apply.nothing') : null,
    apply: {
      ...labelsOf('apply', t),
      follows: [
        ...effect('apply'),
        ...(refused > 0 ? [t('import.apply.refused', {count: refused})] : []),
        ...clearedIn(row).map(({problem, keys}) => t(keys.effect, problem.values)),
        ...(unanswered > 0 ? [t('import.apply.unanswered', {count: unanswered})] : []),
        t('import.apply.together'),
        t('import.apply.undo', {days}),
      ],
      action: at('application'),
      danger: false,
      form: application,
      panelFields: listTimingFields(row, application),
      isPanelOpen: application.errors.length > 0,
    },
    reverse: {
      ...labelsOf('reverse', t),
      follows: [...effect('reverse'), t('import.reverse.unless')],
      action: at('reversal'),
      danger: true,
      form: form(),
    },
    remove: {
      ...labelsOf('remove', t),
      follows: [t(row.state === 'applied' ? 'import.remove.stays' : 'import.remove.nothing')],
      action: at('removal'),
      danger: true,
      form: form(),
    },
    preview: {label: t('import.preview.label'), action: at('preview'), form: form()},
    refusedBook: {href: at('refused.xlsx'), label: t('import.page.refusedBook', {count: refused})},
  }
}

const labelsOf = (verb: 'apply' | 'reverse' | 'remove', t: Translate) => ({
  label: t(`import.${verb}.label`),
  what: t(`import.${verb}.what`),
  submit: t(`import.${verb}.submit`),
})
