// The public announcement of a salary round's increase percentages, without any amounts. Top-rated officials are
// normally announced by their appraisal round. This document names only those whose score exists solely in the salary
// round.
import {type Reader, translator} from '#core'
import {listAppraisedOfficialIds, loadAppraisalRoundsEndingOn, publishedGrades} from '#modules/performance'
import {loadUnitDirectoryOnDate} from '#modules/personnel'
import {documentCell, numericCell, textBlock} from '#services/approvals'
import {
  buildBodyFromStandardWording,
  type DocumentBlock,
  type DocumentTemplate,
  loadDocumentSigning,
  toDocumentView,
  unarchivedDocumentsQuery,
} from '#services/documents'
import {formatDay, fullName} from '#thai'
import {formatHundredthsAsDecimal} from '../increase.ts'
import {linesOfRound} from '../line/line.store.ts'
import {parseSalaryFactsFromPersonnelFile} from '../line/line.ts'
import {parsePoolRatesAndReserve} from '../pool/pool.ts'
import {listRoundPools, roundById, salaryRoundEntity} from '../round/round.store.ts'
import {
  isEmployeeRound,
  parseRoundGrades,
  roundPath,
  roundPublicationPrintPath,
  salaryRoundDates,
} from '../round/round.ts'
import type {SalaryRoundTable} from '../tables.ts'

/**
 * Lists the top-rated officials whose score was entered only in the salary round. Top ratings are normally announced
 * from the appraisal round, which has no result for these officials (SR-10).
 */
async function topNames(db: Reader, round: SalaryRoundTable) {
  const {ids} = await loadAppraisalRoundsEndingOn(db, round.unitId, round.staffKind, salaryRoundDates(round).to)
  const appraised = await listAppraisedOfficialIds(db, ids)
  const ordered = (await linesOfRound(db, round.id)).filter((line) => line.state === 'ordered' || line.edition === 1)
  return publishedGrades.flatMap((grade) =>
    ordered
      .filter(
        (line) =>
          line.grade === grade &&
          parseSalaryFactsFromPersonnelFile(line).score === null &&
          !appraised.has(line.officialId),
      )
      .map((line) => ({grade, name: fullName(line), post: parseSalaryFactsFromPersonnelFile(line).positionTitle})),
  )
}

const t = translator('th')

const defaultWording = `
  {จังหวัด}ประกาศร้อยละของฐานในการคำนวณที่ใช้ใน{รอบ} จำแนกตามส่วนราชการ ประเภทตำแหน่ง และระดับผลการประเมิน ดังนี้
  {ตารางร้อยละ}
  {รายชื่อผู้มีผลดีเด่นและดีมาก}
  จึงประกาศให้ทราบโดยทั่วกัน`

const namesBlocks = (names: Awaited<ReturnType<typeof topNames>>): DocumentBlock[] => [
  textBlock('และประกาศรายชื่อผู้มีผลการประเมินระดับดีเด่นและดีมาก ดังนี้'),
  {
    kind: 'table',
    head: ['ระดับผลการประเมิน', 'ชื่อ-สกุล', 'ตำแหน่ง'].map(documentCell),
    rows: names.map(({grade, name, post}) => [grade, name, post ?? ''].map(documentCell)),
  },
]

export const increaseRatesAnnouncementTemplate: DocumentTemplate = {
  name: 'salary-percentages',
  view: 'salary/publication',
  async draw(deps, db, id, on) {
    const round = await roundById(db, id)
    if (!round) return null
    const province = (await loadUnitDirectoryOnDate(db, on)).get(round.unitId)?.name ?? ''
    const tables = (await listRoundPools(db, id)).map((pool) => ({
      pool: pool.name,
      rates: parsePoolRatesAndReserve(pool).rates,
    }))
    const cells = tables.flatMap(({rates}) => Object.keys(rates))
    const grades = parseRoundGrades(round)
      .map(({grade}) => grade)
      .filter((grade) => cells.some((cell) => cell.endsWith(` ${grade}`)))
    const rows = tables.flatMap(({pool, rates}) =>
      [...new Set(Object.keys(rates).map((cell) => cell.split(' ')[0]))].sort().map((type) => ({
        pool,
        type,
        percents: grades
          .map((grade) => rates[`${type} ${grade}`])
          .map((it) => (it === undefined ? '-' : formatHundredthsAsDecimal(it))),
      })),
    )
    const pay = isEmployeeRound(round) ? 'ค่าตอบแทนพนักงานราชการ' : 'เงินเดือนข้าราชการ'
    const roundName = `การเลื่อน${pay} ณ วันที่ ${formatDay(round.effectiveOn, 'th', 'long')}`
    const title = t('salaryRound.paper.publication', {round: roundName})
    const {unitId, publishedOn} = round
    const signing = await loadDocumentSigning(deps, db, {unitId, matter: 'salary-documents', day: publishedOn})
    const model = {title, crumbs: [], back: '/', province, grades, rows, publishedOn, ...signing.model}
    const names = await topNames(db, round)
    const table: DocumentBlock = {
      kind: 'table',
      head: [documentCell('ส่วนราชการ'), documentCell('ประเภท'), ...grades.map(numericCell)],
      rows: rows.map(({pool, type = '', percents}) => [
        documentCell(pool),
        documentCell(type),
        ...percents.map(numericCell),
      ]),
    }
    const {document, wording} = buildBodyFromStandardWording({
      kind: 'salary-percentages',
      unitId: round.unitId,
      shipped: defaultWording,
      required: {ตารางร้อยละ: [table], รายชื่อผู้มีผลดีเด่นและดีมาก: names.length > 0 ? namesBlocks(names) : []},
      optional: {จังหวัด: province, รอบ: roundName},
    })
    const whole = {...model, names, document: toDocumentView(document)}
    return {model: whole, wording, signing, named: [{kind: 'Unit', id: round.unitId, name: province}]}
  },
  async requireAuthor(_, db, {ability}, id) {
    const {unitId, publishedOn} = await salaryRoundEntity.require(db, ability, id, 'edit')
    const record = {subject: 'SalaryRound', subjectId: id, unitId}
    return {
      record,
      href: roundPublicationPrintPath(id),
      signatureForm: `${roundPath(id)}/publication`,
      stage: publishedOn === null ? 'draft' : 'frozen',
    }
  },
  unkept: unarchivedDocumentsQuery('salary-percentages', 'salaryRound', 'publishedOn'),
}
