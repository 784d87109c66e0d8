// View models for the page of a risk and control matrix and the page of a single row.

import {can} from '#core'
import {confirmButton, type PageViewerContextWithActor, pageHead} from '#web'
import {acceptsDraftFindings, findingStateBadge} from '../../follow-up/finding/finding.ts'
import {formatEngagementAgencies} from '../engagement/engagement.store.ts'
import {engagementPath, hasReachedState} from '../engagement/engagement.ts'
import type {EngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import {programmePath} from '../programme/procedure.ts'
import {programmeStateBadge} from '../programme/programme.page.ts'
import {
  canWorkOnEngagement,
  type EngagementWithDetails,
  programmeEngagementCrumbs,
} from '../programme/programme-loaders.ts'
import {programmeState} from '../programme/programme-review.ts'
import {canInspectFindings} from '../team/finding-access.ts'
import {matrixLibraryPath} from './library/library.ts'
import type {EarlierMatrix} from './matrix.store.ts'
import {
  isControlTestWithoutProcedure,
  isControlWeak,
  isSameRisk,
  type MatrixRow,
  matrixPath,
  matrixRiskThresholds,
  matrixRowPath,
} from './matrix.ts'
import {matrixCrumbs} from './matrix-loaders.ts'
import {
  controlStatusBadge,
  findingLink,
  formatMatrixRowTexts,
  getControlTestNote,
  listMatrixRowFindings,
  matrixRowLink,
} from './matrix-text.ts'

/**
 * The data for the matrix pages. `earlier` is empty for users who may see only this engagement. `barred` is true if the
 * user's objectivity is impaired.
 */
export type MatrixPageInput = EngagementWithDetails & {earlier: EarlierMatrix[]; barred: boolean}

function matrixPermissions({engagement, file, barred}: MatrixPageInput, reader: PageViewerContextWithActor) {
  const edits = canWorkOnEngagement(file, reader) && !hasReachedState(engagement, 'final-report')
  const judges = edits && !barred && hasReachedState(engagement, 'fieldwork')
  return {edits, judges, sees: canInspectFindings(reader.ability, engagement)}
}

/** Builds the matrix page. `copies` is true if there is an earlier matrix to copy from. */
export function matrixPage(read: MatrixPageInput & {copies: boolean}, reader: PageViewerContextWithActor) {
  const {engagement, file, copies} = read
  const {ability, t} = reader
  const {matrix} = file
  const {edits, sees} = matrixPermissions(read, reader)
  const base = matrixPath(engagement.id)
  const state = programmeState(file)
  const item = (key: string, href: string, icon: string) => ({label: t(key), href, icon})
  return {
    ...pageHead(t('matrix.title'), ...programmeEngagementCrumbs(engagement, t)),
    lead: t('programme.lead', {title: engagement.title, agency: formatEngagementAgencies(engagement)}),
    state: matrix.length > 0 && state !== 'empty' ? programmeStateBadge(state, t) : null,
    add: edits ? `${base}/rows/new` : null,
    library: edits ? `${base}/library` : null,
    copy: edits && copies ? `${base}/earlier` : null,
    more: [
      item('programme.title', programmePath(engagement.id), 'clipboard'),
      ...(matrix.length > 0 ? [item('matrix.print', `${base}/print`, 'printer')] : []),
      item('programme.planPrint', `${engagementPath(engagement.id)}/plan/print`, 'printer'),
      ...(can(ability, 'read', 'MatrixTemplate', engagement)
        ? [item('matrix.library.title', matrixLibraryPath, 'sheet')]
        : []),
    ],
    notices: edits ? buildNotices(file, sees, reader) : [],
    subjects: [...Map.groupBy(matrix, ({subject}) => subject)].map(([subject, some]) => ({
      subject,
      rows: some.map((row) => buildRowView(row, read, reader)),
    })),
    total: matrix.length,
    levels: t('matrix.levels', matrixRiskThresholds),
    risks: engagement.risks,
    empty: {why: t('matrix.none'), todo: edits ? t('matrix.noneTodo') : null, action: null},
  }
}

/** Builds the notices about remaining work on the matrix. Only a missing sign-off blocks the engagement. */
function buildNotices(file: EngagementWithRelatedRecords, sees: boolean, {t}: PageViewerContextWithActor) {
  const {engagement, matrix, findings} = file
  const lacking = matrix.filter(isControlTestWithoutProcedure).length
  const silent =
    sees && hasReachedState(engagement, 'fieldwork') ? matrix.filter((row) => isWeakWithoutFinding(row, findings)) : []
  const notice = (tone: string, key: string, items: {text: string; href: string}[], count = items.length) => ({
    tone,
    title: t(`matrix.notice.${key}`, {count}),
    text: null,
    items,
  })
  const sign = {text: t('matrix.notice.sign'), href: programmePath(engagement.id)}
  const make = {text: t('matrix.form.tests.title'), href: `${matrixPath(engagement.id)}/tests`}
  const named = silent.map((row) => matrixRowLink(row, t)).map(({label, href}) => ({text: label, href}))
  return [
    ...(programmeState(file) === 'changed' ? [notice('attention', 'changed', [sign])] : []),
    ...(lacking > 0 ? [notice('info', 'lacking', [make], lacking)] : []),
    ...(named.length > 0 ? [notice('attention', 'unsaid', named)] : []),
  ]
}

const isWeakWithoutFinding = (row: MatrixRow, findings: EngagementWithRelatedRecords['findings']): boolean =>
  isControlWeak(row) && listMatrixRowFindings(row, findings).length === 0

function buildRowView(row: MatrixRow, read: MatrixPageInput, reader: PageViewerContextWithActor) {
  const {engagement, file, earlier} = read
  const {t} = reader
  const {judges, sees} = matrixPermissions(read, reader)
  const path = matrixRowPath(row)
  const before = earlier
    .flatMap(({fiscalYear, matrix}) => matrix.map((each) => ({...each, fiscalYear})))
    .find((each) => isSameRisk(each, row) && each.control === row.control && each.result !== null)
  return {
    id: row.id,
    number: row.number,
    href: path,
    ...formatMatrixRowTexts(row, t),
    standing: controlStatusBadge(row, t),
    note: getControlTestNote(row),
    before: before ? t('matrix.before', {year: before.fiscalYear, result: controlStatusBadge(before, t).label}) : null,
    procedures: file.procedures.flatMap(({id, subject}, at) =>
      row.procedureIds.includes(id)
        ? {
            id,
            label: t('matrix.procedureNumbered', {number: at + 1, subject}),
            href: `${programmePath(engagement.id)}#procedure-${id}`,
          }
        : [],
    ),
    findings: sees ? listMatrixRowFindings(row, file.findings).map((each) => findingLink(each, t)) : [],
    record: judges && row.control !== null ? `${path}/result` : null,
  }
}

export function matrixRowPage(row: MatrixRow, read: MatrixPageInput, reader: PageViewerContextWithActor) {
  const {engagement, file} = read
  const {ability, t} = reader
  const {edits, sees} = matrixPermissions(read, reader)
  const base = matrixPath(engagement.id)
  const path = matrixRowPath(row)
  const title = t('matrix.rowTitle', {number: row.number})
  const shown = buildRowView(row, read, reader)
  const button = (key: string, action: string, more: {danger?: true} = {}) =>
    confirmButton({action, label: t(`matrix.${key}.label`), what: t(`matrix.${key}.what`), ...more}, t)
  const free = file.findings.some(({id, state}) => state !== 'withdrawn' && !row.findingIds.includes(id))
  const unused = row.result === null && row.findingIds.length === 0
  return {
    ...shown,
    ...pageHead(title, ...matrixCrumbs(engagement, t)),
    scores: t('matrix.scores', {
      likelihood: t(`matrix.likelihood.${row.likelihood}`),
      impact: t(`matrix.impact.${row.impact}`),
    }),
    recorded: row.resultOn === null ? null : t('matrix.recorded', {name: row.resultByName ?? '', day: row.resultOn}),
    procedures: shown.procedures.map((each) => ({
      ...each,
      papers: file.papers
        .filter(({procedureId}) => procedureId === each.id)
        .map(({id, reference, title}) => ({
          label: `${reference} ${title}`,
          href: `${engagementPath(engagement.id)}/papers/${id}`,
        })),
    })),
    sees,
    // Include withdrawn findings, so that they can be unlinked on this page.
    findings: file.findings
      .filter(({id}) => sees && row.findingIds.includes(id))
      .map((each) => ({
        ...findingLink(each, t),
        state: findingStateBadge(each, t),
        removal: edits ? button('unlink', `${path}/findings/${each.id}/removal`) : null,
      })),
    edit: edits ? `${path}/edit` : null,
    another: edits && row.control !== null ? `${base}/rows/new?like=${row.id}` : null,
    draft: edits && acceptsDraftFindings(engagement) ? `${path}/findings/new` : null,
    link: edits && free ? `${base}/findings?rowId=${row.id}` : null,
    keep: edits && can(ability, 'edit', 'MatrixTemplate', engagement) ? button('keep', `${path}/library`) : null,
    removal: edits && unused ? button('removal', `${path}/removal`, {danger: true}) : null,
  }
}
