import {problemText} from '#services/imports'
import type {PageReader} from '#web'
import {confirmButton} from '#web'
import type {NamedAgreement} from '../agreement/agreement.store.ts'
import {crumbsTo} from '../agreement/agreement-crumbs.ts'
import type {AgreementImportTable} from '../tables.ts'
import {contentOf, countRows, importsPath, ofIndicators} from './agreement-import.ts'
import type {ReadRow} from './read-rows.ts'

export const titleOf = (what: string, t: PageReader['t']): string =>
  what === ofIndicators ? t('agreementImport.indicators') : t('agreementImport.results', {period: what})

const tones = {refused: 'danger', new: 'good', changed: 'info', same: 'neutral', empty: 'neutral'} as const
const order = {refused: 0, changed: 1, new: 2, same: 3, empty: 4}

/** Shows what the workbook would change, before anything is changed. */
export function previewPage(agreement: NamedAgreement, row: AgreementImportTable, writes: boolean, {t}: PageReader) {
  const content = contentOf(row)
  const counts = countRows(content)
  const here = `${importsPath(agreement.id, row.what)}/${row.id}`
  const open = writes && row.state === 'read'
  const rows = content.rows as ReadRow<unknown>[]
  const emptying = rows.filter(({emptied}) => emptied?.length).length
  const doubtsOf = ({doubts = []}: ReadRow<unknown>) => doubts.map(({key, values}) => t(key, values))
  return {
    title: t('agreementImport.preview', {file: row.fileName}),
    crumbs: [
      ...crumbsTo(agreement, t),
      {label: titleOf(row.what, t), href: importsPath(agreement.id, row.what)},
      {label: t('agreementImport.previewShort'), href: null},
    ],
    lead: t(row.state === 'applied' ? 'agreementImport.applied' : 'agreementImport.counts', counts),
    apply:
      open && counts.effective > 0
        ? confirmButton(
            {
              action: `${here}/application`,
              version: row.version,
              follows: [
                ...(emptying > 0 ? [t('agreementImport.emptying', {count: emptying})] : []),
                ...rows.flatMap(doubtsOf),
              ],
              label: t('agreementImport.apply', {count: counts.effective}),
              what: t(counts.refused > 0 ? 'agreementImport.applyRest' : 'agreementImport.applyWhat', {
                count: counts.effective,
                refused: counts.refused,
              }),
            },
            t,
          )
        : null,
    discard: open
      ? confirmButton(
          {
            action: `${here}/removal`,
            label: t('agreementImport.discard'),
            what: t('agreementImport.discardWhat'),
            danger: true,
          },
          t,
        )
      : null,
    items: [...rows]
      .sort((a, b) => order[a.outcome] - order[b.outcome])
      .map((each) => ({
        row: each.row,
        sheet: each.sheet ?? null,
        name: each.name || '–',
        badge: {tone: tones[each.outcome], label: t(`agreementImport.outcome.${each.outcome}`)},
        problems: each.problems.map((problem) => problemText(problem, t)),
        doubts: doubtsOf(each),
        emptied: each.emptied?.length ? t('agreementImport.emptied', {columns: each.emptied.join(', ')}) : null,
      })),
    next: null,
    total: rows.length,
  }
}
