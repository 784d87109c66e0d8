import {translator} from '#core'
import {cell, type DocumentBlock, figure, heading, shownBlocks, text} from '#services/approvals'
import {type Day, formatDay, formatNumber} from '#thai'
import {paths} from '../addresses.ts'
import {columns, type Line, type Statement} from './statement.ts'

const t = translator('th')

const table = (
  group: string,
  lines: readonly Line[],
  shown: readonly Exclude<keyof Line, 'name'>[],
): DocumentBlock => ({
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

const bases = {
  standing: 'ปีงบประมาณยังไม่สิ้นสุด ตัวเลขจึงอาจเปลี่ยนแปลงได้',
  kept: 'ตัวเลขเป็นผลการตรวจที่เก็บไว้ ณ วันสิ้นปีงบประมาณ',
  checked: 'ตัวเลขได้จากการตรวจย้อนหลัง ตามข้อมูลที่บันทึกไว้ในวันที่ตรวจ',
}

export function statementSheet(
  statement: Statement,
  {office, author, today}: {office: string; author: string; today: Day},
) {
  const {year, asOf, source, total, authority, unit, certainty, rule, removed, limits} = statement
  const outcomes = columns
    .slice(1)
    .map((name) => `${t(`statement.column.${name}`)} ${formatNumber(total[name])} รายการ`)
  const failed = rule.filter(({breached, missed, excepted}) => breached + missed + excepted > 0)
  const marked = failed.map((line) =>
    line.unsure ? {...line, name: `${line.name} (${t(`rules.certainty.${line.key.citation.certainty}`)})`} : line,
  )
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
    removed,
    blocks: shownBlocks([
      heading('1. สรุปผล'),
      text(
        `ตรวจตามเกณฑ์ ${total.rules} ข้อ รวม ${formatNumber(total.checked)} รายการ ปรากฏว่า${outcomes.join(' ')} ทั้งนี้ ${bases[source]}`,
      ),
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
      heading('2. ความแน่นอนของเกณฑ์ที่ใช้ตรวจ'),
      table('certainty', [...certainty, total], ['rules', 'checked', 'breached']),
      heading('3. เกณฑ์ที่ยังปฏิบัติไม่ครบถ้วน'),
      failed.length > 0 ? table('rule', marked, ['breached', 'missed', 'excepted']) : text('ไม่พบในรายการที่ตรวจ'),
      heading('4. ขอบเขตของรายงาน'),
      text(t('statement.scope')),
      text(t('statement.meaning')),
      ...limits.map(text),
    ]),
    annex: shownBlocks([
      heading('บัญชีแนบท้าย 1 ผลการตรวจจำแนกตามที่มาของเกณฑ์'),
      table('authority', [...authority, total], [...columns, 'rules', 'unsure']),
      heading('บัญชีแนบท้าย 2 ผลการตรวจจำแนกตามหน่วยงาน'),
      table('unit', [...unit, total], columns),
      ...(removed.length > 0 ? [heading(`บัญชีแนบท้าย 3 ${t('statement.removed')}`), removedTable(removed)] : []),
    ]),
  }
}
