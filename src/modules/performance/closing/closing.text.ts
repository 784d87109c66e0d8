// Builds the closing sheet and the agencies' notices from the scored agreements of their year.
import {type Reader, type Translate, translator} from '#core'
import {pluckIds} from '#lib'
import {loadUnitDirectoryOnDate} from '#modules/personnel'
import {
  type ApprovalKind,
  appendAmendmentNumberToTitle,
  codedFact,
  createSubmittedNameLookup,
  type RequestFacts,
  toDocumentBlocks,
} from '#services/approvals'
import {buildBodyFromStandardWording} from '#services/documents'
import {fiscalYearEnd} from '#thai'
import {selectAgreementsWithUnitName} from '../agreement/agreement.store.ts'
import {parseAgreementPeriods} from '../agreement/agreement.ts'
import {formatOptionalScore} from '../agreement/agreements.page.ts'
import {formatIndicatorValue} from '../dashboard/indicator-row.ts'
import {type ScoredAgreement, scoreAgreements} from '../dashboard/scoring.ts'
import {loadAgreementScoringData} from '../dashboard/year.store.ts'
import {formatWeight, hundredPercentWeight, scoreUnitsPerPoint} from '../decimal.ts'
import {highestScore} from '../indicator/score.ts'
import {type ApprovedYearEndScores, buildScoreChanges, readApprovedYearEndScores} from './amendment.ts'
import {findAgreementClosing, listClosingApprovalRequests} from './closing.store.ts'
import {
  type AgencyResultNotice,
  agreementClosingApprovalKindName,
  formatAgreementClosingTitle,
  type YearEndClosingKey,
} from './closing.ts'

const thai = translator('th')

type AgencyScore = ScoredAgreement & {name: string}

/**
 * Loads and scores the agencies' signed performance agreements for a fiscal year. `unsigned` lists the names of
 * agencies whose agreement is not signed and so cannot be scored.
 */
export async function readAgencyScores(db: Reader, {unitId, fiscalYear}: YearEndClosingKey) {
  const rows = await selectAgreementsWithUnitName(db)
    .where('unit.provinceId', '=', unitId)
    .where('agreement.fiscalYear', '=', fiscalYear)
    .where('agreement.level', '=', 'agency')
    .where('agreement.state', '<>', 'cancelled')
    .orderBy('agreement.id')
    .execute()
  const signed = rows.filter(({state}) => state === 'signed')
  const scored = scoreAgreements(
    await loadAgreementScoringData(db, null, {ids: pluckIds(signed)}),
    fiscalYearEnd(fiscalYear),
  )
  const nameOf = ({agreement}: ScoredAgreement) => signed.find(({id}) => id === agreement.id)?.unitName ?? ''
  return {
    agencies: scored.map((each): AgencyScore => ({...each, name: nameOf(each)})),
    unsigned: rows.filter((row) => !signed.includes(row)).map(({unitName}) => unitName),
  }
}

/**
 * Explains why an agency's yearly score is incomplete: its final report is missing, or some indicators have no result.
 */
function describeGaps({agreement, period, reported}: AgencyScore, t: Translate): string[] {
  if (period === null) return [t('agreementClosing.gap.noReport')]
  return [
    ...(period === parseAgreementPeriods(agreement).at(-1) ? [] : [t('agreementClosing.gap.interim', {period})]),
    ...(reported < hundredPercentWeight ? [t('agreementClosing.gap.weight', {weight: formatWeight(reported)})] : []),
  ]
}

/** Warns the proposer and the signer of every agency whose score is missing, incomplete or not verified. */
export async function listYearEndScoreWarnings(db: Reader, id: string, t: Translate): Promise<string[]> {
  const closing = await findAgreementClosing(db, {id})
  if (!closing) return []
  const {agencies, unsigned} = await readAgencyScores(db, closing)
  const warnings = agencies.flatMap((agency) =>
    [
      ...describeGaps(agency, t),
      ...(agency.period !== null && agency.verification === 'sent' ? [t('agreementClosing.gap.unverified')] : []),
      ...(agency.outdated ? [t('agreement.outdated.badge')] : []),
    ].map((text) => `${agency.name}: ${text}`),
  )
  return [...warnings, ...unsigned.map((name) => `${name}: ${t('agreementClosing.gap.unsigned')}`)]
}

const fullScore = ({agreement}: AgencyScore): string => String(highestScore(agreement.scale) / scoreUnitsPerPoint)

export const toPrintedAgencyScore = ({agreement, name, calculatedScore}: AgencyScore) => ({
  agreementId: agreement.id,
  name,
  score: formatOptionalScore(calculatedScore),
})

const indicatorResults = ({measured}: AgencyScore) =>
  measured.map(({indicator, results}) => {
    const last = results.at(-1)
    const assessed = last ? formatIndicatorValue(last.value, indicator, thai) : '-'
    return {
      id: indicator.id,
      name: `${indicator.number}. ${indicator.name} (${indicator.measure})`,
      weight: formatWeight(indicator.weight),
      reported: last?.assessment ? formatIndicatorValue(last.assessment.reportedValue, indicator, thai) : assessed,
      assessed,
      score: formatOptionalScore(last?.score) ?? '-',
      reason: last?.assessment?.reason,
    }
  })

export function buildResultNotice(agency: AgencyScore): AgencyResultNotice {
  const results = indicatorResults(agency)
  const score = formatOptionalScore(agency.calculatedScore)
  const table = {
    head: ['ตัวชี้วัด', 'น้ำหนัก', 'ผลที่รายงาน', 'ผลที่ประเมิน', 'คะแนน'],
    rows: results.map(({name, weight, reported, assessed, score}) => [name, weight, reported, assessed, score]),
  }
  const reasons = results.flatMap(({name, reason}) => (reason ? [`เหตุที่ปรับผล ${name}: ${reason}`] : []))
  const opening = score
    ? `${agency.name} ได้คะแนนสิ้นปี ${score} จาก ${fullScore(agency)} คะแนน (ประเมินตนเอง ${formatOptionalScore(agency.sentScore) ?? '-'}) ดังนี้`
    : `${agency.name} ไม่มีคะแนนสิ้นปี`
  const blocks = toDocumentBlocks([{table}, ...[...reasons, ...describeGaps(agency, thai)].map((text) => ({text}))])
  return {
    title: `แบบแจ้งผลการประเมินตามคำรับรองการปฏิบัติราชการ ประจำปีงบประมาณ พ.ศ. ${agency.agreement.fiscalYear}`,
    agency: agency.name,
    document: {opening, blocks, closing: 'จึงแจ้งมาเพื่อทราบ'},
  }
}

function buildTables(agencies: readonly AgencyScore[], previous: ApprovedYearEndScores | null) {
  const scores = agencies.map((agency) => [
    agency.name,
    fullScore(agency),
    formatOptionalScore(agency.sentScore) ?? '-',
    formatOptionalScore(agency.calculatedScore) ?? '-',
    describeGaps(agency, thai).join(' ') || '-',
  ])
  const adjustments = agencies.flatMap((agency) =>
    indicatorResults(agency).flatMap(({name, reported, assessed, reason}) =>
      reason ? [[agency.name, name, reported, assessed, reason]] : [],
    ),
  )
  const head = ['หน่วยงาน', 'ตัวชี้วัด', 'ผลที่รายงาน', 'ผลที่ประเมิน', 'เหตุผล']
  return {
    คะแนนรายหน่วยงาน: [
      ...toDocumentBlocks([
        {table: {head: ['หน่วยงาน', 'คะแนนเต็ม', 'ประเมินตนเอง', 'คะแนนสิ้นปี', 'หมายเหตุ'], rows: scores}},
      ]),
      ...(previous ? buildScoreChanges(previous, agencies.map(toPrintedAgencyScore)) : []),
    ],
    ผลที่ปรับ: toDocumentBlocks(
      adjustments.length > 0 ? [{heading: 'ผลที่ประเมินต่างจากที่รายงาน', table: {head, rows: adjustments}}] : [],
    ),
  }
}

const listScoreFacts = (agencies: readonly AgencyScore[]): RequestFacts => ({
  คะแนนรายหน่วยงาน: agencies.map((agency) => ({
    id: agency.agreement.id,
    หน่วยงาน: agency.name,
    คะแนนเต็ม: fullScore(agency),
    ประเมินตนเอง: formatOptionalScore(agency.sentScore),
    คะแนนสิ้นปี: formatOptionalScore(agency.calculatedScore),
    หมายเหตุ: codedFact([agency.period, agency.reported], describeGaps(agency, thai).join(' ')),
  })),
  ผลที่ปรับ: agencies.flatMap((agency) =>
    indicatorResults(agency).flatMap(({id, name, reported, assessed, reason}) =>
      reason ? {id, ตัวชี้วัด: name, หน่วยงาน: agency.name, ผลที่รายงาน: reported, ผลที่ประเมิน: assessed, เหตุผล: reason} : [],
    ),
  ),
})

export const buildClosingApprovalDocument: ApprovalKind['draw'] = async (db, id, frozenNames) => {
  const closing = await findAgreementClosing(db, {id})
  if (!closing) return null
  const {unitId, fiscalYear} = closing
  const {say: freezeName, usedNames: names} = createSubmittedNameLookup(frozenNames)
  const province = freezeName(unitId, (await loadUnitDirectoryOnDate(db)).get(unitId)?.name ?? '')
  const {agencies} = await readAgencyScores(db, closing)
  const {approved} = await listClosingApprovalRequests(db, id)
  // An amended score sheet cites the approval that it replaces, and the citation is saved when the sheet is submitted.
  const replaced = frozenNames?.amendment === undefined ? approved[0] : undefined
  const previousId = freezeName('amends', replaced?.id ?? '')
  const previous = previousId
    ? await readApprovedYearEndScores(db, previousId, freezeName('amendsOn', replaced?.closedOn ?? ''))
    : null
  const named = agencies.map((each) => ({...each, name: freezeName(each.agreement.id, each.name)}))
  const body = buildBodyFromStandardWording({
    kind: agreementClosingApprovalKindName,
    unitId,
    shipped: `
      {จังหวัด}ได้ประเมินผลตามคำรับรองการปฏิบัติราชการ ประจำปีงบประมาณ พ.ศ. {ปีงบประมาณ} ของหน่วยงาน {จำนวนหน่วยงาน} แห่ง ดังนี้
      {คะแนนรายหน่วยงาน}
      {ผลที่ปรับ}
      จึงเรียนมาเพื่อโปรดพิจารณาอนุมัติคะแนนสิ้นปี และแจ้งผลให้หน่วยงานทราบ`,
    required: buildTables(named, previous),
    optional: {จังหวัด: province, ปีงบประมาณ: String(fiscalYear), จำนวนหน่วยงาน: String(agencies.length)},
  })
  // The amendment number is how many times the score sheet has been approved before. It is saved with the request,
  // because counting again after this request's own approval would give one too many.
  const amendment = freezeName('amendment', String(approved.length))
  const title = appendAmendmentNumberToTitle(formatAgreementClosingTitle(closing), amendment)
  return {unitId, unitName: province, title, amount: null, names, ...body, facts: listScoreFacts(named)}
}
