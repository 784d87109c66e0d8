// The documents of a PMQA self-assessment: the approval request for the governor, the live page of scores, and the full
// report of answers.

import {type Deps, type Reader, type Translate, translator} from '#core'
import {notFound, readJson} from '#lib'
import {loadUnitDirectoryOnDate} from '#modules/personnel'
import {
  type ApprovalKind,
  appendAmendmentNumberToTitle,
  codedFact,
  createSubmittedNameLookup,
  documentCell,
  findExpectedSigner,
  listDecisionSteps,
  listRecordDecisions,
  numericCell,
  parseNamesAtSubmission,
  textBlock,
} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentTemplate, readSignatureLines} from '#services/documents'
import {buildReportBlocksModel, type GeneratedReportBlock, type YearlyReportGenerator} from '#services/live-pages'
import {loadOfficeNames} from '#services/signatures'
import {duties, dutyById} from '../duty.store.ts'
import {dutyItemPath, dutyPath, dutySubject} from '../duty.ts'
import {applyPmqaDecision, reopenPmqaApproval, submitPmqaReview, updatePmqaReviewDate} from './assessment.actions.ts'
import type {PmqaCriterion, PmqaYear} from './evaluation.ts'
import {loadPmqaYearAndPrevious, loadPmqaYearById} from './pmqa.store.ts'
import {
  hasReachedPmqaStage,
  type PmqaAssessmentTable,
  pmqaAnswerParts,
  pmqaDocumentType,
  pmqaPageLimits,
  pmqaProfileParts,
} from './pmqa.ts'
import {findPmqaBand, formatPmqaScore} from './score.ts'
import {describePmqaScoreSource, type PmqaTotals, parseManualPmqaTotals} from './score-basis.ts'
import {
  buildPmqaDocumentNotes,
  describePmqaScoreTableSource,
  listPmqaEvidenceWarnings,
  listPmqaScoringWarnings,
} from './warnings.ts'

const thai = translator('th')

const bandName = ({marks}: PmqaYear, overall: number, t: Translate): string =>
  findPmqaBand(marks.levels, overall)?.name ?? t('pmqa.belowBands')

/**
 * Returns the heading of a PMQA score column. A note is added if the scores were typed in by hand, or calculated from a
 * checklist that the office has not confirmed.
 */
const withOrigin = (label: string, {origin}: PmqaTotals, t: Translate): string =>
  origin === 'confirmed' ? label : t(origin === 'typed' ? 'pmqa.origin.typed' : 'pmqa.origin.unconfirmed', {label})

/**
 * Builds the table of category and overall scores, with columns for the self-assessment, the assessor and last year's
 * final result, where available.
 */
export function buildPmqaScoreTable(now: PmqaYear, last: PmqaYear | undefined, t: Translate, namesOrigin = true) {
  const before = last && hasReachedPmqaStage(last.stage, 'approved') ? last : undefined
  const columns = [
    {label: t('pmqa.own'), of: now, scores: now.own},
    {label: t('pmqa.byAssessor'), of: now, scores: now.assessed},
    ...(before ? [{label: t('pmqa.ofYear', {year: before.duty.fiscalYear}), of: before, scores: before.final}] : []),
  ].flatMap(({label, of, scores}) =>
    scores ? {label: namesOrigin ? withOrigin(label, scores, t) : label, of, scores} : [],
  )
  const scoreText = (score: number | undefined) => (score === undefined ? '-' : formatPmqaScore(score))
  return {
    head: [t('pmqa.category'), ...columns.map(({label}) => label)],
    rows: [
      ...(columns.some(({scores}) => scores.categories.size > 0) ? now.marks.categories : []).map((name, at) => [
        `${at + 1} ${name}`,
        ...columns.map(({scores}) => scoreText(scores.categories.get(at + 1))),
      ]),
      [t('duty.field.overall'), ...columns.map(({scores}) => scoreText(scores.overall))],
      [t('pmqa.band'), ...columns.map(({of, scores}) => bandName(of, scores.overall, t))],
    ],
  }
}

/** Lists the scores that `buildPmqaScoreTable` prints, as facts of the approval request. */
function listScoreFacts(now: PmqaYear, last: PmqaYear | undefined) {
  const before = last && hasReachedPmqaStage(last.stage, 'approved') ? last.final : null
  const listScores = (read: (totals: PmqaTotals) => number | undefined) => {
    const format = (totals: PmqaTotals | null) => {
      const score = totals ? read(totals) : undefined
      return score === undefined ? null : formatPmqaScore(score)
    }
    return {ประเมินตนเอง: format(now.own), ผู้ตรวจประเมิน: format(now.assessed), ปีก่อน: format(before)}
  }
  if (!now.own) return []
  return [
    ...now.marks.categories.map((name, at) => ({
      id: String(at + 1),
      หมวด: name,
      ...listScores(({categories}) => categories.get(at + 1)),
    })),
    {id: 'overall', หมวด: codedFact('overall', thai('duty.field.overall')), ...listScores(({overall}) => overall)},
  ]
}

/**
 * Generates the public disclosure page of PMQA scores from the current records. Returns null until the governor has
 * approved the assessment.
 */
export const pmqaScorePage: YearlyReportGenerator = async ({db, provinceId, fiscalYear, t}) => {
  const [now, last] = await loadPmqaYearAndPrevious(db, provinceId, fiscalYear)
  if (!now?.final || !hasReachedPmqaStage(now.stage, 'approved')) return null
  return [
    {table: buildPmqaScoreTable(now, last, t)},
    ...(now.final.origin === 'typed' ? [] : [{text: describePmqaScoreTableSource(now, t)}]),
  ]
}

export function buildPmqaProfileBlocks(row: PmqaAssessmentTable | undefined, t: Translate): GeneratedReportBlock[] {
  const staff = readJson(row?.staff ?? '[]')
  const total = staff.reduce((all, {count}) => all + count, 0)
  const table = {
    head: [t('pmqa.staff.kind'), t('pmqa.staff.level'), t('pmqa.staff.count')],
    rows: staff.map(({kind, level, count}) => [kind, level || '-', String(count)]),
  }
  const counted = {heading: t('duty.field.staff'), text: t('pmqa.staff.on', {total, day: row?.profileUpdatedOn ?? ''})}
  return [
    ...pmqaProfileParts.map((part) => ({heading: t(`duty.field.${part}`), text: row?.[part] ?? '-'})),
    ...(row?.profileUpdatedOn ? [{...counted, ...(total > 0 && {table})}] : []),
  ]
}

/** Joins the titles of an item's evidence into one line, truncated to fit the page. */
function evidenceLine({evidence}: PmqaCriterion): string {
  const all = evidence.map(({title}) => title.replaceAll('\n', ' ')).join(', ') || '-'
  return all.length > pmqaPageLimits.evidence
    ? thai('pmqa.andOthers', {some: all.slice(0, pmqaPageLimits.evidence), count: evidence.length})
    : all
}

function itemSheet({marks, computed}: PmqaYear, criterion: PmqaCriterion, evidence = evidenceLine(criterion)) {
  const {code, title} = criterion.item
  const counts = (computed && marks.items.find((item) => item.code === code)?.counts) ?? []
  const ties = readJson(criterion.answer?.ties ?? '[]')
  return {
    name: `${code} ${title}`,
    score: computed && formatPmqaScore(computed.items.get(code) ?? 0),
    levels: counts.map(({done, all}, at) => `${marks.levels[at]?.name} ${done}/${all}`).join(', '),
    texts: pmqaAnswerParts.map((part) => ({label: thai(`pmqa.part.${part}`), text: criterion.answer?.[part] ?? '-'})),
    ties: ties.map((part) => thai(`duty.field.${part}`)).join(', '),
    evidence,
  }
}

const reportTitle = ({duty}: PmqaYear) => thai('pmqa.report', {year: duty.fiscalYear})

/** Builds the model of the view `duties/pmqa/print` for a single item that is submitted separately. */
export const buildPmqaItemDocument = (standing: PmqaYear, criterion: PmqaCriterion) => ({
  title: `${reportTitle(standing)} ${criterion.item.code}`,
  crumbs: [],
  back: dutyItemPath(criterion.item.id),
  front: null,
  items: [itemSheet(standing, criterion)],
})

/**
 * Whether the assessment's review was recorded in an older Mukda release. Its report is then archived in the wording in
 * which it was printed for signature.
 */
const isLegacyReview = ({assessment, marks}: PmqaYear) => Boolean(assessment?.marks) && !marks.basis

/** Builds the document's score section from the reviewed score, ignoring any score entered afterwards. */
function reviewedScoreBlocks(now: PmqaYear): GeneratedReportBlock[] {
  const own = now.assessment?.marks ? (parseManualPmqaTotals(now.marks.ownTotals) ?? now.computed) : now.own
  if (!own) return []
  const namesOrigin = !isLegacyReview(now)
  const table = buildPmqaScoreTable({...now, own, assessed: null}, undefined, thai, namesOrigin)
  return [
    {
      heading: thai('pmqa.scores'),
      table,
      ...(namesOrigin && now.computed && {text: describePmqaScoreSource(now.basis, thai)}),
    },
  ]
}

const findApprovingStep = async (db: Reader, requestId: string) =>
  (await listDecisionSteps(db, requestId)).findLast(({outcome}) => outcome === 'approve')

/**
 * Counts how many versions of the assessment were signed. It counts signatures instead of approved requests, because
 * amending an assessment changes its approved request to withdrawn.
 */
async function countApprovals(db: Reader, dutyId: string): Promise<string> {
  const steps = await Array.fromAsync(await listRecordDecisions(db, dutySubject, dutyId), ({id}) =>
    findApprovingStep(db, id),
  )
  return String(steps.filter(Boolean).length)
}

async function drawDocument(deps: Deps, db: Reader, id: string) {
  const now = await loadPmqaYearById(db, id)
  const {unitId} = now.duty
  const names = await loadOfficeNames(deps, db, unitId)
  const province = names.unit
  const [request] = hasReachedPmqaStage(now.stage, 'reviewed') ? await listRecordDecisions(db, dutySubject, id) : []
  const frozen = request && parseNamesAtSubmission(request)
  const signed = request && (await findApprovingStep(db, request.id))
  const signature: string[] = signed?.signature
    ? readSignatureLines(signed.signature)
    : (await findExpectedSigner(deps, db, {matter: pmqaDocumentType, subjectId: id, unitId})).lines
  const model = {
    title: appendAmendmentNumberToTitle(reportTitle(now), request ? frozen?.amendment : await countApprovals(db, id)),
    crumbs: [],
    back: dutyPath(id),
    front: {
      province,
      signature,
      signedOn: signed?.signedOn ?? null,
      blocks: buildReportBlocksModel([...reviewedScoreBlocks(now), ...buildPmqaProfileBlocks(now.assessment, thai)]),
    },
    items: now.asked.map((criterion) => itemSheet(now, criterion, frozen?.[criterion.item.id])),
  }
  return {model, named: [{kind: 'Unit', id: unitId, name: province}]}
}

export const pmqaDocument: DocumentTemplate = {
  name: 'pmqa-assessment',
  view: 'duties/pmqa/print',
  draw: drawDocument,
  unkept: async () => [],
}

/** The Thai names of the PMQA scoring levels. The checklist files name the levels in English. */
const thaiBandNames = new Map([
  ['Basic', 'พื้นฐาน (Basic)'],
  ['Advance', 'ก้าวหน้า (Advance)'],
  ['Significance', 'พัฒนาจนเกิดผล (Significance)'],
])

const shippedRequest = `
  คณะทำงานได้ทบทวนผลการประเมินตนเองตามเกณฑ์ PMQA 4.0 ปีงบประมาณ พ.ศ. {ปีงบประมาณ} แล้ว ได้คะแนนรวม {คะแนนรวม} ระดับ{ระดับ} ดังนี้
  {ตารางคะแนน}
  {ข้อที่ยังไม่ครบถ้วน}
  จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติให้ส่งสำนักงาน ก.พ.ร. ต่อไป`

const requestWithoutScore = `
  คณะทำงานได้ทบทวนคำตอบและหลักฐานของการประเมินตนเองตามเกณฑ์ PMQA 4.0 ปีงบประมาณ พ.ศ. {ปีงบประมาณ} แล้ว
  {ข้อที่ยังไม่ครบถ้วน}
  จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติให้ส่งสำนักงาน ก.พ.ร. ต่อไป`

export const pmqaApproval: ApprovalKind = {
  label: 'pmqa.one',
  subject: dutySubject,
  routes: [
    {
      id: 'through-chief',
      label: 'pmqa.route',
      steps: [
        {office: 'head-of-office', kind: 'opinion'},
        {office: 'governor', kind: 'decision'},
      ],
    },
  ],
  href: dutyPath,
  printed: pmqaDocument,
  drifted: async (_deps, db, {subjectId, names = {}}) =>
    (await loadPmqaYearById(db, subjectId)).asked.flatMap((criterion) => {
      const values = {code: criterion.item.code, was: names[criterion.item.id] ?? '', now: evidenceLine(criterion)}
      return values.was && values.was !== values.now ? [{key: 'pmqa.otherEvidence', values}] : []
    }),
  propose: (tx, deps, id, {note}) => submitPmqaReview(tx, deps, id, null, {note}),
  redate: updatePmqaReviewDate,
  ended: applyPmqaDecision,
  reopen: reopenPmqaApproval,
  async doubt(db, id, t) {
    const standing = await loadPmqaYearById(db, id)
    const doubts = buildPmqaDocumentNotes(standing, t).map((note) => note.text)
    return (
      [...listPmqaScoringWarnings(standing, t), ...listPmqaEvidenceWarnings(standing, t), ...doubts].join(' · ') ||
      undefined
    )
  },
  async requireAuthor(_, db, {ability}, id) {
    const {kind, unitId, closedOn, destroyedOn} = await duties.require(db, ability, id, 'edit')
    if (kind !== 'pmqa' || destroyedOn) throw notFound()
    const isFrozen = closedOn !== null || hasReachedPmqaStage((await loadPmqaYearById(db, id)).stage, 'reviewed')
    return {
      record: {subject: dutySubject, subjectId: id, unitId},
      href: dutyPath(id),
      stage: isFrozen ? 'frozen' : 'draft',
    }
  },
  async draw(db, id, frozen) {
    const {unitId, fiscalYear} = await dutyById(db, id)
    const [now, last] = await loadPmqaYearAndPrevious(db, unitId, fiscalYear)
    const {say, usedNames} = createSubmittedNameLookup(frozen)
    if (!now) return null
    // Evidence can still change after approval, so the evidence titles in the document are frozen with the request.
    for (const criterion of now.asked) say(criterion.item.id, evidenceLine(criterion))
    const {head, rows} = buildPmqaScoreTable(now, last, thai)
    const cells = (row: string[]) => row.map((each, at) => (at === 0 ? documentCell(each) : numericCell(each)))
    const lacks =
      now.incomplete.length > 0 ? [textBlock(thai('pmqa.incomplete', {codes: now.incomplete.join(', ')}))] : []
    const unitName = say(unitId, (await loadUnitDirectoryOnDate(db)).get(unitId)?.name ?? '')
    const title = appendAmendmentNumberToTitle(
      reportTitle(now),
      say('amendment', frozen ? '0' : await countApprovals(db, id)),
    )
    const facts = {ข้อที่ยังไม่ครบถ้วน: now.incomplete.join(', '), คะแนน: listScoreFacts(now, last)}
    const request = {unitId, unitName, title, amount: null, facts, names: usedNames}
    if (!now.own) {
      const values = {required: {ข้อที่ยังไม่ครบถ้วน: lacks}, optional: {ปีงบประมาณ: String(fiscalYear)}}
      return {
        ...request,
        ...buildBodyFromStandardWording({kind: 'pmqa-without-score', unitId, shipped: requestWithoutScore, ...values}),
      }
    }
    const {overall} = now.own
    const band = bandName(now, overall, thai)
    const body = buildBodyFromStandardWording({
      kind: pmqaDocumentType,
      unitId,
      shipped: shippedRequest,
      required: {ตารางคะแนน: [{kind: 'table', head: cells(head), rows: rows.map(cells)}], ข้อที่ยังไม่ครบถ้วน: lacks},
      optional: {
        ปีงบประมาณ: String(fiscalYear),
        คะแนนรวม: formatPmqaScore(overall),
        ระดับ: thaiBandNames.get(band) ?? band,
      },
    })
    const level = codedFact(findPmqaBand(now.marks.levels, overall)?.name, band)
    return {...request, ...body, facts: {...facts, ระดับ: level}}
  },
}
