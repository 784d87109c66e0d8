// The public announcement of a round's percentages. It contains no amounts, and names only the top-rated officials whom
// no appraisal round announces.
import {type Reader, translator} from '#core'
import {appraisalsEndingOn, appraisedIn, publishedGrades} from '#modules/performance'
import {directoryOn} from '#modules/personnel'
import {cell, type DocumentBlock, figure, holderOn, text} from '#services/approvals'
import {type DocumentTemplate, shippedBody, shownDocument, unarchivedIn} from '#services/documents'
import {formatDay, fullName} from '#thai'
import {hundredthsText} from '../increase.ts'
import {linesOfRound} from '../line/line.store.ts'
import {recordedOf} from '../line/line.ts'
import {termsOf} from '../pool/pool.ts'
import {poolsOf, roundById, rounds} from '../round/round.store.ts'
import {daysOf, gradesOf, isOfEmployees, publicationPath} from '../round/round.ts'
import type {SalaryRoundTable} from '../tables.ts'

/**
 * Lists the top-rated officials whom no appraisal round can announce, because their scores exist only in the salary
 * round (SR-10).
 */
async function topNames(db: Reader, round: SalaryRoundTable) {
  const {ids} = await appraisalsEndingOn(db, round.unitId, round.staffKind, daysOf(round).to)
  const appraised = await appraisedIn(db, ids)
  const ordered = (await linesOfRound(db, round.id)).filter((line) => line.state === 'ordered' || line.edition === 1)
  return publishedGrades.flatMap((grade) =>
    ordered
      .filter((line) => line.grade === grade && recordedOf(line).score === null && !appraised.has(line.officialId))
      .map((line) => ({grade, name: fullName(line), post: recordedOf(line).positionTitle})),
  )
}

const t = translator('th')

const shipped = `
  {จังหวัด}ประกาศร้อยละของฐานในการคำนวณที่ใช้ใน{รอบ} จำแนกตามส่วนราชการ ประเภทตำแหน่ง และระดับผลการประเมิน ดังนี้
  {ตารางร้อยละ}
  {รายชื่อผู้มีผลดีเด่นและดีมาก}
  จึงประกาศให้ทราบโดยทั่วกัน`

const namesBlocks = (names: Awaited<ReturnType<typeof topNames>>): DocumentBlock[] => [
  text('และประกาศรายชื่อผู้มีผลการประเมินระดับดีเด่นและดีมาก ดังนี้'),
  {
    kind: 'table',
    head: ['ระดับผลการประเมิน', 'ชื่อ-สกุล', 'ตำแหน่ง'].map(cell),
    rows: names.map(({grade, name, post}) => [grade, name, post ?? ''].map(cell)),
  },
]

export const publication: DocumentTemplate = {
  name: 'salary-percentages',
  view: 'salary/publication',
  async draw(deps, db, id, on) {
    const round = await roundById(db, id)
    if (!round) return null
    const province = (await directoryOn(db, on)).get(round.unitId)?.name ?? ''
    const tables = (await poolsOf(db, id)).map((pool) => ({pool: pool.name, rates: termsOf(pool).rates}))
    const cells = tables.flatMap(({rates}) => Object.keys(rates))
    const grades = gradesOf(round)
      .map(({grade}) => grade)
      .filter((grade) => cells.some((cell) => cell.endsWith(` ${grade}`)))
    const rows = tables.flatMap(({pool, rates}) =>
      [...new Set(Object.keys(rates).map((cell) => cell.split(' ')[0]))].sort().map((type) => ({
        pool,
        type,
        percents: grades
          .map((grade) => rates[`${type} ${grade}`])
          .map((it) => (it === undefined ? '-' : hundredthsText(it))),
      })),
    )
    const pay = isOfEmployees(round) ? 'ค่าตอบแทนพนักงานราชการ' : 'เงินเดือนข้าราชการ'
    const roundName = `การเลื่อน${pay} ณ วันที่ ${formatDay(round.effectiveOn, 'th', 'long')}`
    const title = t('salaryRound.paper.publication', {round: roundName})
    const governor = await holderOn(deps, db, 'governor', round.unitId, round.publishedOn ?? deps.clock.today())
    const signerName = governor?.name ?? null
    const model = {title, crumbs: [], back: '/', province, grades, rows, signerName, publishedOn: round.publishedOn}
    const names = await topNames(db, round)
    const table: DocumentBlock = {
      kind: 'table',
      head: [cell('ส่วนราชการ'), cell('ประเภท'), ...grades.map(figure)],
      rows: rows.map(({pool, type = '', percents}) => [cell(pool), cell(type), ...percents.map(figure)]),
    }
    const {document, wording} = shippedBody({
      kind: 'salary-percentages',
      unitId: round.unitId,
      shipped,
      required: {ตารางร้อยละ: [table], รายชื่อผู้มีผลดีเด่นและดีมาก: names.length > 0 ? namesBlocks(names) : []},
      optional: {จังหวัด: province, รอบ: roundName},
    })
    const whole = {...model, names, document: shownDocument(document)}
    return {model: whole, wording, named: [{kind: 'Unit', id: round.unitId, name: province}]}
  },
  async requireAuthor(_, db, {ability}, id) {
    const {unitId, publishedOn} = await rounds.require(db, ability, id, 'edit')
    const record = {subject: 'SalaryRound', subjectId: id, unitId}
    return {record, href: publicationPath(id), stage: publishedOn === null ? 'draft' : 'frozen'}
  },
  unkept: unarchivedIn('salary-percentages', 'salaryRound', 'publishedOn'),
}
