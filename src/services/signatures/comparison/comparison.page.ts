import type {Caller, Deps, Translate} from '#core'
import {cachedQuery, translator} from '#core'
import {formatAlertValue} from '#services/alerts'
import {fileById, toFileView} from '#services/files'
import type {Task} from '#services/tasks'
import {addDays} from '#thai'
import {callout, fact, type PanelLoader} from '#web'
import {
  filterVisibleComparisons,
  listScanVerifierNames,
  loadFormAwaitingComparison,
  selectPaperComparisons,
} from './comparison.store.ts'
import {
  type ComparisonTable,
  comparisonPath,
  type FormAwaitingVerification,
  scanComparisonsPath,
  type UnverifiedPaperSignature,
} from './comparison.ts'

export type VisibleScanComparison = Awaited<ReturnType<typeof filterVisibleComparisons>>[number]

const tones = {waiting: 'attention', confirmed: 'good', rejected: 'attention', withdrawn: 'neutral'} as const

export const comparisonStates = Object.keys(tones)

export const scanComparisonStatusBadge = ({state}: ComparisonTable, t: Translate) => ({
  tone: tones[state],
  label: t(`paperComparison.state.${state}`),
})

export const listComparisonScanIds = ({uploads, claims}: FormAwaitingVerification): string[] => [
  ...new Set([...uploads.map(({id}) => id), ...claims.flatMap(({fileIds}) => fileIds)]),
]

function claimFacts(
  {signer, unverified, doneOn, paperNumber, facts}: UnverifiedPaperSignature,
  seesPaper: boolean,
  t: Translate,
) {
  return [
    ...(signer
      ? [fact(t('paperRecord.field.signer'), signer, {note: unverified ? t('paperRecord.signer.unverified') : null})]
      : []),
    fact(t('paperRecord.field.doneOn'), t('paperComparison.day', {day: doneOn})),
    ...(paperNumber ? [fact(t('paperRecord.field.paperNumber'), paperNumber)] : []),
    ...facts
      .filter(({isPublic, value}) => (isPublic || seesPaper) && !(Array.isArray(value) && value.length === 0))
      .map(({label, value}) => fact(t(label), formatAlertValue(value, t))),
  ]
}

/**
 * Builds the page on which a second person compares an entered form with the scanned document. Changes that the signer
 * made may quote any part of the document, so they are shown only to users who may open the scan.
 */
function signerChangesFacts(form: FormAwaitingVerification | null, seesScans: boolean, t: Translate) {
  const changes = form?.body.signerChanges
  if (typeof changes !== 'string' || changes.trim() === '') return []
  return [fact(t('paperRecord.field.signerChanges'), seesScans ? changes : t('print.withheld'))]
}

async function statusText(deps: Deps, row: VisibleScanComparison, t: Translate): Promise<string> {
  const {state, closedByName, closedOn, reason} = row
  if (state !== 'waiting')
    return t(`paperComparison.closed.${state}`, {name: closedByName ?? '', day: closedOn ?? '', reason: reason ?? ''})
  if (row.mayCompare) return t('paperComparison.howTo')
  const names = await listScanVerifierNames(deps, row)
  if (names.length > 0)
    return t(row.secret ? 'paperComparison.secretWaitsFor' : 'paperComparison.waitsFor', {names: names.join(', ')})
  return t(row.secret ? 'paperComparison.nobodyReads' : 'paperComparison.nobody')
}

export async function comparisonPage(deps: Deps, row: VisibleScanComparison, t: Translate) {
  const {id, seesPaper, seesScans, state} = row
  const form = await loadFormAwaitingComparison(deps, id)
  const files = await Promise.all(
    (form && seesScans ? listComparisonScanIds(form) : []).map((each) => fileById(deps.db, each)),
  )
  const path = comparisonPath(id)
  const bare = {...row, unverified: false, paperNumber: null, facts: [], document: undefined, fileIds: []}
  const claims = (form?.claims ?? [bare]).map((claim) => ({facts: claimFacts(claim, seesPaper, t)}))
  claims.at(-1)?.facts.push(...signerChangesFacts(form, seesScans, t))
  return {
    lead: t('paperRecord.panel.recorded', {day: row.recordedOn, name: row.recordedByName}),
    badge: scanComparisonStatusBadge(row, t),
    status: callout('info', null, await statusText(deps, row, t)),
    claims,
    document: (seesPaper && form?.claims.at(-1)?.document) || null,
    files: files.flatMap((file) => (file ? {...toFileView(deps, file, t), href: `${path}/files/${file.id}`} : [])),
    needsOriginal: state === 'waiting' && row.mayCompare && files.every((file) => !file),
    record: row.reads ? row.href : null,
    mayAnswer: state === 'waiting' && row.mayCompare,
    withdraw: state === 'waiting' && row.isTypist ? `${path}/withdrawal` : null,
  }
}

/** The number of days for which users are shown that their entry was rejected. */
const rejectionDays = 14

const recentComparisons = cachedQuery((db, {since}: {since: string}) =>
  selectPaperComparisons(db)
    .where('state', 'in', ['waiting', 'rejected'])
    .where((where) => where('closedOn', 'is', null).or('closedOn', '>=', since)),
)

export async function listScanComparisonTasks(deps: Deps, caller: Caller): Promise<Task[]> {
  const recent = await recentComparisons(deps.db, {since: addDays(deps.clock.today(), -rejectionDays)})
  const rows = await filterVisibleComparisons(deps, caller, recent)
  const task = (key: string, state: string, isOwnSide: boolean, more: Partial<Task>): Task[] => {
    const [first, ...others] = rows.filter((row) => row.state === state && (isOwnSide ? !row.mayCompare : row.isAsked))
    if (!first) return []
    const href = others.length === 0 && !first.secret ? comparisonPath(first.id) : scanComparisonsPath
    const news = {latest: first.recordedAt, unlisted: first.secret === 1}
    return [{label: {key}, about: {key: 'paperComparison.many'}, count: others.length + 1, href, ...news, ...more}]
  }
  return [
    ...task('paperComparison.tile.compare', 'waiting', false, {notice: 'decide'}),
    ...task('paperComparison.tile.waiting', 'waiting', true, {tone: 'info'}),
    ...task('paperComparison.tile.rejected', 'rejected', true, {notice: 'returned', isReminder: true}),
  ]
}

const pendingByRecord = cachedQuery((db, {id}: {id: string}) =>
  selectPaperComparisons(db).where('subjectId', '=', id).where('state', '=', 'waiting'),
)

/** Shows a notice on a record's page that a signature has been entered but awaits a second person's comparison. */
export const comparisonPanels: PanelLoader = async (deps, caller, {id}, lang) => {
  const t = translator(lang)
  const rows = await filterVisibleComparisons(deps, caller, await pendingByRecord(deps.db, {id}))
  const items = rows.map((row) => ({text: t(row.label), href: comparisonPath(row.id)}))
  const model = {tone: 'attention', title: t('paperComparison.stored'), text: null, items}
  return items.length > 0 ? [{view: 'partials/callout', model}] : []
}
