// Marks what a list shows or exports as secret, so that nobody hands it on unawares.
import type {Translate} from '#core'
import type {OpenedList} from './list.ts'
import {translatedCodes} from './list-column.ts'

export const hasSecretRows = <Row>({isSecret = false, isSecretRow}: OpenedList<Row>, rows: readonly Row[]): boolean =>
  isSecretRow ? rows.some(isSecretRow) : isSecret

export const markSecretTitle = (title: string, isSecret: boolean, t: Translate): string =>
  isSecret ? t('list.secret.title', {title}) : title

/** Puts the mark at the start of a cell's second line, so that the row keeps its height. */
export function markSecretLines<Line extends {text: string}>([first, ...others]: readonly Line[], t: Translate) {
  const text = [t('list.secret.mark'), ...(first ? [first.text] : [])].join(' · ')
  return [{...first, text, tone: 'attention'}, ...others]
}

/** Adds a column by which the secret rows can be left out. */
export function withSecretColumn<Row>(source: OpenedList<Row>, t: Translate): OpenedList<Row> {
  const {isSecretRow, columns} = source
  if (!isSecretRow) return source
  const column = {
    name: 'secret',
    label: t('list.secret.column'),
    value: (row: Row) => (isSecretRow(row) ? 'yes' : 'no'),
    ...translatedCodes(['yes', 'no'], 'layout', t),
  }
  return {...source, columns: [...columns, column]}
}
