import {can, type Translate} from '#core'
import type {Problem} from '#lib'
import {decisionPath, decisionStateBadge, type PartySignature} from '#services/approvals'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {type DatedSignature, parseScanIds} from '#services/signatures'
import {confirmButton, fact, type PageViewerContext, type Panel, pageHead} from '#web'
import type {ApprovalRequestWithAccess} from '../approval-requests.store.ts'
import type {CascadeDeviation} from '../cascade/negotiation.ts'
import {resultNoticePath} from '../closing/closing.ts'
import {describeScoreSource} from '../dashboard/indicator-row.ts'
import type {ScoredAgreement} from '../dashboard/scoring.ts'
import {formatWeight, hundredPercentWeight} from '../decimal.ts'
import {findUnadoptedFrameworkVersion, frameworkName, getFrameworkVersion} from '../framework/framework.ts'
import {withAssessedFigures} from '../indicator/assessment.ts'
import type {AgreementDraft} from '../indicator/indicator.actions.ts'
import {isIndicatorDropped, sumIndicatorWeights, validateIndicatorsForSigning} from '../indicator/indicator.ts'
import {describeIndicatorMeasurement, formatManualEntryNote} from '../indicator/measurement.ts'
import {indicatorPath} from '../indicator/result.ts'
import {buildOutdatedReportNotice, type OutdatedReport} from '../report/outdated.ts'
import {buildAgreementReportRow} from '../report/report.page.ts'
import type {
  AgreementChangeTable,
  AgreementReportTable,
  AgreementTable,
  IndicatorResultTable,
  IndicatorTable,
} from '../tables.ts'
import type {AgreementWithUnitName} from './agreement.store.ts'
import {
  agreementPath,
  agreementStatusBadge,
  agreementsPath,
  formatAgreementParty,
  getAgreementSigners,
  hasExternalReceivingParty,
  isAgreementInForce,
  parseAgreementPeriods,
} from './agreement.ts'
import {formatShortAgreementTitle} from './agreement-crumbs.ts'
import {formatOptionalScore, formatReportingPeriod} from './agreements.page.ts'
import {
  buildAgreementEdition,
  compareAgreementEditions,
  formatIndicatorTargets,
  getEditionAfterChange,
  getEditionBeforeChange,
} from './change.ts'

type SignatureData = {row: AgreementTable; changes: readonly AgreementChangeTable[]; marks: readonly DatedSignature[]}

/**
 * Builds the menu entries for correcting the signatures of a party outside the province, such as the ministry. An
 * agreement or change that was signed entirely on paper and entered later gets no entry here, because it has its own
 * correction form.
 */
function signatureCorrections({row, changes, marks}: SignatureData, t: Translate) {
  if (!hasExternalReceivingParty(row) || row.state !== 'signed') return []
  const path = agreementPath(row.id)
  const link = (label: string, of: string) => ({label, href: `${of}/signature/correction`, icon: 'pencil'})
  return [
    ...(marks.some(({act}) => act === 'agreement-signed') ? [] : [link(t('agreement.outsideCorrection.title'), path)]),
    ...changes
      .filter(({id, state}) => state === 'signed' && !marks.some(({partId}) => partId === id))
      .map(({id, edition}) => link(t('agreement.outsideCorrection.ofEdition', {edition}), `${path}/changes/${id}`)),
  ]
}

export type AgreementPageData = {
  row: AgreementWithUnitName
  /** The agreement's scores. Undefined for a cancelled agreement. */
  scored: ScoredAgreement | undefined
  indicators: readonly IndicatorTable[]
  results: readonly IndicatorResultTable[]
  reports: readonly AgreementReportTable[]
  outdated: readonly OutdatedReport[]
  changes: readonly AgreementChangeTable[]
  deviations: readonly CascadeDeviation[]
  draft: AgreementDraft | null
  /** The names of the officials responsible for the indicators, by ID. */
  owners: ReadonlyMap<string, string>
  baselines: ReadonlyMap<string, string>
  partyProblems: readonly Problem[]
  sides: readonly PartySignature[]
  papers: readonly ApprovalRequestWithAccess[]
  files: {id: string}[]
  marks: readonly DatedSignature[]
  panels: Panel[]
  history: RecordTimeline
}

/** Builds the model of an agreement's page, `/agreements/:id`. */
export function agreementPage(read: AgreementPageData, reader: PageViewerContext) {
  const {row, draft, reports} = read
  const {ability, lang, t} = reader
  const path = agreementPath(row.id)
  const drafts = can(ability, 'draft', 'Agreement', row)
  const writes = draft !== null && drafts
  const sends = draft !== null && can(ability, 'propose', 'Agreement', row)
  return {
    ...pageHead(formatShortAgreementTitle(row, t), {
      label: t('agreement.many'),
      href: `${agreementsPath}?year=${row.fiscalYear}`,
    }),
    lead: frameworkName(row.framework, lang),
    badge: agreementStatusBadge(row.state, t),
    propose: sends ? `${path}/proposal` : null,
    outside: isHalfSigned(read) && can(ability, 'propose', 'Agreement', row) ? `${path}/signature` : null,
    add: writes ? `${path}/indicators/new` : null,
    menu: buildMenu(read, drafts, reader),
    returned: returnedNotice(read, t),
    outdated: read.outdated.map((each) => buildOutdatedReportNotice(each, t)),
    standing: buildScoreNotice(read, t),
    news: buildFrameworkChangeNotice(read, drafts, reader),
    lacks: draft && writes ? buildMissingItemsNotice(draft, read, reader) : null,
    change: buildOpenChangeView(read, writes, reader),
    deviations: read.deviations,
    indicators: buildIndicatorRows(read, writes, reader),
    total: formatWeight(sumIndicatorWeights(draft?.indicators ?? read.indicators)),
    whole: sumIndicatorWeights(draft?.indicators ?? read.indicators) === hundredPercentWeight,
    dropped: read.indicators.filter(isIndicatorDropped).map(({id, name}) => ({name, href: indicatorPath(id)})),
    noIndicators: t(writes ? 'agreement.noIndicatorsTodo' : 'agreement.noIndicators'),
    reports: isAgreementInForce(row) ? reports.map((report) => buildAgreementReportRow(report, read, reader)) : [],
    editions: read.changes
      .filter(({state}) => state === 'signed')
      .map((change) => ({
        name: t('agreement.editionOf', {edition: change.edition}),
        signedOn: change.signedOn,
        reason: change.reason,
        differences: compareAgreementEditions(getEditionBeforeChange(change), getEditionAfterChange(change), t).map(
          (each) => buildDifferenceView(each, t),
        ),
      })),
    facts: buildAgreementFacts(read, reader),
    papers: read.papers.map((approvalRequest) => ({
      href: approvalRequest.opens ? decisionPath(approvalRequest.id) : null,
      title: approvalRequest.title,
      badge: decisionStateBadge(approvalRequest.state, t),
      proposedOn: approvalRequest.proposedOn,
      closedOn: approvalRequest.closedOn,
    })),
    files: read.files,
    // Omit the scans of documents signed on paper, because the page already shows each scan beside the record of its
    // signing.
    otherFiles: read.files.filter(({id}) => !read.marks.flatMap(parseScanIds).includes(id)),
    panels: read.panels,
    ...toHistoryViewModel(read.history),
  }
}

type T = PageViewerContext['t']

const openChange = ({changes}: AgreementPageData) =>
  changes.find(({state}) => state !== 'signed' && state !== 'withdrawn')

const isHalfSigned = (read: AgreementPageData): boolean => (openChange(read) ?? read.row).state === 'half-signed'

function buildMenu(read: AgreementPageData, drafts: boolean, {t, ability}: PageViewerContext) {
  const {row, draft} = read
  const isChangeUnsigned = Boolean(draft?.change) && can(ability, 'propose', 'Agreement', row)
  const isUnsigned = row.state === 'draft' && can(ability, 'propose', 'Agreement', row)
  const path = agreementPath(row.id)
  const item = (label: string, action: string, icon: string) => ({label: t(label), href: `${path}/${action}`, icon})
  const form = (name: string, icon: string, action = name) => item(`agreement.${name}.title`, action, icon)
  return [
    ...(drafts && draft ? [item('agreementImport.indicators', 'imports/indicators', 'upload')] : []),
    ...(drafts && draft && draft.indicators.length > 1 ? [form('weights', 'scale')] : []),
    ...(drafts && draft ? [form(draft.change ? 'changeTerms' : 'terms', 'pencil', 'terms')] : []),
    ...(isUnsigned ? [form('fromPaper', 'upload', 'from-paper')] : []),
    ...(isChangeUnsigned ? [form('changeFromPaper', 'upload', 'change/from-paper')] : []),
    ...(drafts && row.state === 'signed' && !openChange(read) ? [form('change', 'pencil')] : []),
    ...(can(ability, 'propose', 'Agreement', row) ? signatureCorrections(read, t) : []),
    item('print.print', 'print', 'printer'),
    ...(drafts ? [item('agreementImport.export', 'imports/indicators/template.xlsx', 'download')] : []),
    item('dashboard.comparison.title', 'years', 'chart'),
    ...(drafts && (row.state === 'draft' || row.state === 'half-signed') ? [form('cancellation', 'trash')] : []),
  ]
}

/**
 * Builds a notice that the assessment framework on which the agreement is based changed during the fiscal year. No
 * notice is needed if the agreement, or an amendment to it, was signed after that change.
 */
function buildFrameworkChangeNotice(read: AgreementPageData, drafts: boolean, {today, t}: PageViewerContext) {
  const {row} = read
  const news = isAgreementInForce(row)
    ? findUnadoptedFrameworkVersion({...row, periods: parseAgreementPeriods(row)}, today)
    : null
  const agreedOn = [row.signedOn, ...read.changes.map(({signedOn}) => signedOn)]
  if (!news || openChange(read) || agreedOn.some((day) => day !== null && day >= news.from)) return null
  const periods = news.periods.map((months) => t('agreement.months', {months})).join(', ')
  const begin = {text: t('agreement.change.title'), href: `${agreementPath(row.id)}/change`}
  return {
    tone: 'attention',
    title: t('agreement.news.title', {day: news.from}),
    text: t('agreement.news.text', {scale: t(`agreement.scale.${news.scale}`), periods}),
    items: drafts && row.state === 'signed' ? [begin] : [],
  }
}

/**
 * Builds the display of the agreement's score. Once the year's final score sheet is signed, it includes a link to the
 * notice of that score.
 */
function buildScoreNotice({row, scored}: AgreementPageData, t: T) {
  if (!scored || (scored.score === null && !scored.final)) return null
  return {
    tone: 'info',
    title: t('agreement.assessment.counting', {score: formatOptionalScore(scored.score) ?? '–'}),
    text: describeScoreSource(scored, t),
    items: scored.final ? [{text: t('agreementClosing.notice'), href: resultNoticePath(row.id)}] : [],
  }
}

/** Builds a notice that the latest approval request was returned or rejected, with a link to the reason. */
function returnedNotice({draft, papers: [latest]}: AgreementPageData, t: T) {
  if (!draft || !latest || (latest.state !== 'returned' && latest.state !== 'rejected')) return null
  return {
    tone: 'attention',
    title: t(`agreement.${latest.state}`),
    text: null,
    items: latest.opens ? [{text: t('agreement.returnedWhy'), href: decisionPath(latest.id)}] : [],
  }
}

function buildMissingItemsNotice(
  {agreement, indicators}: AgreementDraft,
  {partyProblems}: AgreementPageData,
  {t}: PageViewerContext,
) {
  const lacks = [
    ...partyProblems.map((each) => ({...each, id: null})),
    ...validateIndicatorsForSigning(indicators, agreement.scale),
  ]
  if (lacks.length === 0) return null
  const items = lacks.map(({id, message: {key, values}}) => ({
    text: t(key, values),
    href: id === null ? null : `${agreementPath(agreement.id)}/indicators/${id}`,
  }))
  return {tone: 'info', title: t('agreement.lacks'), text: null, items}
}

const buildDifferenceView = ({kind, name, fields}: ReturnType<typeof compareAgreementEditions>[number], t: T) => ({
  name,
  kind: t(`agreement.difference.${kind}`),
  fields: kind === 'added' ? [] : fields,
})

function buildOpenChangeView(read: AgreementPageData, writes: boolean, {t}: PageViewerContext) {
  const change = openChange(read)
  if (!change) return null
  const {row, indicators} = read
  const withdrawal = {
    action: `${agreementPath(row.id)}/change/withdrawal`,
    label: t('agreement.withdrawal.title'),
    what: t('agreement.withdrawal.lead'),
    version: change.version,
  }
  return {
    title: t(`agreement.changing.${change.state}`, {edition: change.edition}),
    reason: change.reason,
    differences: compareAgreementEditions(
      buildAgreementEdition(row, [...indicators]),
      getEditionAfterChange(change),
      t,
    ).map((each) => buildDifferenceView(each, t)),
    withdrawal: writes ? confirmButton(withdrawal, t) : null,
  }
}

function buildIndicatorRows(
  {row, draft, indicators, results, owners, baselines}: AgreementPageData,
  writes: boolean,
  {t}: PageViewerContext,
) {
  const latest = new Map(results.map((each) => [each.indicatorId, withAssessedFigures(each)]))
  const shown = writes && draft ? draft.indicators : indicators
  return shown
    .filter((each) => !isIndicatorDropped(each))
    .map((each) => ({
      id: each.id,
      name: `${each.number}. ${each.name}`,
      href: writes ? `${agreementPath(row.id)}/indicators/${each.id}` : indicatorPath(each.id),
      under: [each.measure, owners.get(each.ownerOfficialId ?? '')].filter(Boolean).join(' · '),
      weight: formatWeight(each.weight),
      targets: formatIndicatorTargets(each, t),
      baseline: baselines.get(each.id) ?? null,
      measurement: [
        ...describeIndicatorMeasurement(each, t),
        formatManualEntryNote(each, latest.get(each.id), t),
      ].filter(Boolean),
      measure:
        writes && each.direction !== 'yes-no' ? `${agreementPath(row.id)}/indicators/${each.id}/measurement` : null,
      score: formatOptionalScore(latest.get(each.id)?.score),
      period: formatReportingPeriod(latest.get(each.id)?.period, t),
    }))
}

/** Lists the signatures that someone other than the named parties gave on their behalf. */
const listProxySignatures = (
  {makerName, receiverName}: AgreementWithUnitName,
  sides: readonly PartySignature[],
): readonly PartySignature[] =>
  sides.filter(({lines: [name = '']}) => ![makerName, receiverName].includes(name.replace(/^\(|\)$/g, '')))

function buildAgreementFacts({row, sides}: AgreementPageData, {t}: PageViewerContext) {
  const long = (day: string | null) => (day === null ? null : t('agreement.signedOn', {day}))
  const {citation} = getFrameworkVersion(row.framework, row.fiscalYear)
  const signers = getAgreementSigners(row, sides)
  function partyFact(label: string, party: keyof typeof signers) {
    const name = row[`${party}Name`]
    const note = (signers[party]?.name ?? name) === name ? long(row[`${party}SignedOn`]) : null
    return fact(t(label), formatAgreementParty(name, row[`${party}Post`]) || null, {note})
  }
  return [
    partyFact('agreement.field.maker', 'maker'),
    partyFact('agreement.field.receiver', 'receiver'),
    ...listProxySignatures(row, sides).map(({lines, signedOn}) =>
      fact(t('agreement.field.signature'), lines.join(' '), {note: long(signedOn)}),
    ),
    fact(t('agreement.field.scale'), t(`agreement.scale.${row.scale}`)),
    fact(
      t('agreement.field.periods'),
      parseAgreementPeriods(row)
        .map((months) => t('agreement.months', {months}))
        .join(', '),
      {note: t(`agreement.certainty.${citation.certainty}`)},
    ),
    fact(t('agreement.field.edition'), String(row.edition)),
  ]
}
