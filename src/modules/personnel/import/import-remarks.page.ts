// What the page of an import says of its file as a whole.
import type {Translate} from '#core'
import type {Message} from '#lib'
import type {CellProblem, Remark} from '#lib/tables'
import {clearedKey} from './import-cleared.ts'
import {missingKey} from './import-missing.ts'
import type {ImportTable} from './tables.ts'

export const formatMessage = (message: Message, t: Translate): string => t(message.key, message.values)

export const fileCallouts = (row: ImportTable, t: Translate) => ({
  unreadable: row.state === 'unreadable' ? unreadableOf(row, t) : null,
  remarks: remarksOf(
    warningsOf(row).filter((each) => !isCleared(each) && each.problem.key !== missingKey),
    'info',
    'import.page.warnings',
    t,
  ),
  cleared: row.state === 'previewed' ? remarksOf(clearedIn(row), 'attention', 'import.page.cleared', t) : null,
})

export const clearedIn = (row: ImportTable): Remark[] => warningsOf(row).filter(isCleared)

function unreadableOf({problems}: ImportTable, t: Translate) {
  const found = JSON.parse(problems ?? '[]') as CellProblem[]
  const items = found.map(({problem, hint}) => ({
    text: [problem, hint].flatMap((each) => (each ? [formatMessage(each, t)] : [])).join(' '),
    href: null,
  }))
  return {tone: 'attention', title: t('import.page.unreadable'), text: null, items}
}

export const warningsOf = ({warnings}: ImportTable): Remark[] => JSON.parse(warnings ?? '[]')

const isCleared = ({problem}: Remark): boolean => problem.key === clearedKey

const mostRemarks = 30

function remarksOf(found: readonly Remark[], tone: string, title: string, t: Translate) {
  if (found.length === 0) return null
  const items = found.slice(0, mostRemarks).map(({row = 0, problem}) => ({
    text: [problem.key === 'workbook.row.noOfficial' && t('import.touched.rowHidden', {row}), formatMessage(problem, t)]
      .filter(Boolean)
      .join(t('layout.colon')),
    href: null,
  }))
  const more = found.length - items.length
  if (more > 0) items.push({text: t('import.page.moreWarnings', {count: more}), href: null})
  return {tone, title: t(title), text: null, items}
}
