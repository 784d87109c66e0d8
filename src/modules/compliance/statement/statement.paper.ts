import {translator} from '#core'
import {cell, type DocumentBlock, figure, heading, shownBlocks, text} from '#services/approvals'
import {type Day, formatDay, formatNumber} from '#thai'
import {paths} from '../addresses.ts'
import {authorityOf} from '../result-list.ts'
import {columns, failures, type Line, type Statement} from './statement.ts'

const t = translator('th')

const table = (
  group: string,
  lines: readonly Line[],
  shown: readonly Exclude<keyof Line, 'name'>[],
): DocumentBlock & {kind: 'table'} => ({
  kind: 'table',
  head: [cell(t(`statement.by.${group}`)), ...shown.map((column) => figure(t(`statement.column.${column}`)))],
  rows: lines.map((line) => [cell(line.name), ...shown.map((column) => figure(formatNumber(line[column])))]),
})

const removedTable = (removed: Statement['removed']): DocumentBlock => ({
  kind: 'table',
  head: ['rule', 'record', 'removedOn', 'cause'].map((column) => cell(t(`statement.column.${column}`))),
  rows: removed.map(({rule, record, removedOn, cause}) =>
    [rule, record, formatDay(removedOn, 'th', 'short'), cause].map(cell),
  ),
})

/** Upright pages have no room for a column of zeros. */
const filled = (lines: readonly Line[], shown: readonly (typeof columns)[number][]) =>
  shown.filter((name) => name === 'met' || name === 'breached' || lines.some((line) => line[name] > 0))

/** Each authority heads its rules. */
function ruleTable(lines: Statement['rule']): DocumentBlock {
  const shown = filled(lines, failures)
  const rows = [...Map.groupBy(lines, ({key}) => authorityOf(key))].flatMap(([authority, own]) => [
    [cell(t(`compliance.authority.${authority}`)), ...shown.map(() => figure(''))],
    ...own.map((line) => {
      const doubt = line.unsure ? ` (${t(`rules.certainty.${line.key.citation.certainty}`)})` : ''
      return [cell(`- ${line.name}${doubt}`), ...shown.map((name) => figure(formatNumber(line[name])))]
    }),
  ])
  return {...table('rule', [], shown), rows}
}

const bases = {
  standing: 'ปีงบประมาณยังไม่สิ้นสุด ตัวเลขจึงอาจเปลี่ยนแปลงได้',
  kept: 'ตัวเลขเป็นผลการตรวจที่เก็บไว้ ณ วันสิ้นปีงบประมาณ ส่วนเรื่องของปีนี้ที่ยังไม่ทราบผลในวันนั้นหรือบันทึกภายหลัง ใช้ผล ณ วันที่จัดทำรายงาน',
  checked: 'ตัวเลขได้จากการตรวจย้อนหลัง ตามข้อมูลที่บันทึกไว้ในวันที่ตรวจ',
}

export function statementSheet(
  statement: Statement,
  {office, author, today}: {office: string; author: string; today: Day},
) {
  const {year, asOf, source, total, authority, certainty, rule, removed, limits, olderOpen, olderPast} = statement
  const failed = rule.filter(({breached, missed, excepted}) => breached + missed + excepted > 0)
  return {
    title: t('statement.title', {year}),
    crumbs: [],
    back: paths.year(year),
    year,
    office,
    author,
    asOf: formatDay(asOf, 'th', 'long'),
    date: formatDay(today, 'th', 'long'),
    total,
    olderOpen,
    olderPast,
    removed,
    blocks: shownBlocks([
      heading('1. เรื่องที่ครบกำหนดหรือดำเนินการในปีงบประมาณนี้'),
      text(`ตรวจตามเกณฑ์ ${total.rules} ข้อ รวม ${formatNumber(total.checked)} รายการ ทั้งนี้ ${bases[source]}`),
      text(statement.unseen),
      table('authority', [...authority, total], filled([total], columns.slice(1))),
      ...(removed.length > 0
        ? [
            text(
              t('statement.removedCount', {
                count: removed.length,
                again: removed.filter(({countsAgain}) => countsAgain).length,
              }),
            ),
          ]
        : []),
      heading('2. เกณฑ์ที่ปฏิบัติไม่ครบถ้วนในปีงบประมาณนี้'),
      failed.length > 0 ? ruleTable(failed) : text('ไม่พบในรายการที่ตรวจ'),
      heading('3. เรื่องค้างจากปีก่อน'),
      text(t('statement.older', {open: olderOpen.checked, past: olderPast.checked})),
      ...(olderOpen.checked > 0 ? [ruleTable(statement.olderRule)] : []),
      heading('4. ขอบเขตของรายงาน'),
      text(t('statement.counted')),
      text(t('statement.scope')),
      text(t('statement.meaning')),
      ...limits.map(text),
    ]),
    annex: shownBlocks([
      heading('บัญชีแนบท้าย 1 ความแน่นอนของเกณฑ์ที่ใช้ตรวจ'),
      table('certainty', [...certainty, total], ['rules', 'checked', 'breached']),
      heading('บัญชีแนบท้าย 2 ผลการตรวจจำแนกตามหน่วยงานที่มีหน้าที่ดำเนินการ'),
      table('unit', [...statement.unitsInBrief, total], columns),
      ...(olderOpen.checked > 0
        ? [heading(olderOpen.name), table('unit', [...statement.olderUnit, {...olderOpen, name: total.name}], failures)]
        : []),
      ...(removed.length > 0 ? [heading(`บัญชีแนบท้าย 3 ${t('statement.removed')}`), removedTable(removed)] : []),
    ]),
  }
}
