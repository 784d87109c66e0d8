// The establishment table as a workbook, with the same rows as on the page.

import type {WrittenCell} from '#lib/sheets'
import type {Sheet} from '#services/lists'
import type {establishmentTable, Locale} from './establishment.page.ts'

type Table = ReturnType<typeof establishmentTable>

export function establishmentSheet({items}: Table, unitId: string, {t}: Locale): Sheet {
  const head = ['unit', 'kind', 'type', 'levels', 'posts', 'occupied', 'vacant', 'frozen', 'openPosts'] as const
  async function* rows(): AsyncGenerator<WrittenCell[], undefined> {
    for (const {unit, lines, open} of items)
      for (const row of lines) {
        const named = open.filter(({rank}) => rank === row.rank)
        const text = named
          .map(({number, title, sinceWords: sinceText}) => `${number} ${title} (${sinceText})`)
          .join(', ')
        const {kind, type, levels, posts, occupied, vacant, frozen} = row
        yield [unit, kind, type, levels, posts, occupied, vacant, frozen, text || null]
      }
  }
  return {
    name: t('establishment.title'),
    sheet: t('establishment.title'),
    headings: head.map((name) => t(`establishment.head.${name}`)),
    rows: rows(),
    count: null,
    eventOf: (count) => ({
      type: 'personnel.position.exported',
      subject: 'Unit',
      subjectId: unitId,
      unitId,
      after: {rows: count},
    }),
  }
}
