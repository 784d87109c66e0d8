import type {Translate} from '#core'
import {rowAt} from '#lib/tables'
import type {ShownFile} from '#services/files'
import type {readingPanel} from '#services/imports'
import {confirmButton, type FormModel, pageHead} from '#web'
import {postName} from '../../official/official.ts'
import type {Directory} from '../../unit/unit-directory.ts'
import {describeProblems, describeUnanswered, rowsShown, sendListPage} from '../../workbook/listed.page.ts'
import type {Columns} from '../../workbook/listed.ts'
import {warningText} from '../line/line.warnings.ts'
import {orderPath} from '../order.ts'
import {above} from '../order-forms.ts'
import {renewalText} from '../renewal/renewal.ts'
import type {OrderTable} from '../tables.ts'
import type {CheckedAnnex, TakenRow} from './annex.actions.ts'
import {type AnnexField, annexesPath} from './annex.ts'

/** The page to send the workbook of an annex, with a list of those sent before. */
export function sendAnnexPage(
  order: OrderTable,
  {columns, files}: {columns: Columns<AnnexField>; files: readonly ShownFile[]},
  form: FormModel,
  t: Translate,
) {
  const action = annexesPath(order.id)
  const place = {
    title: t('annex.title'),
    above: above(t, order),
    lead: t('annex.lead'),
    action,
    back: orderPath(order.id),
  }
  const sent = files.map((file) => ({...file, href: `${action}/${file.id}`})).reverse()
  return {...sendListPage(place, columns, (field) => t(`annex.column.${field}`), form, t), sent}
}

/** So many doubtful rows are spelt out where they are confirmed. */
const maxNamed = 10

type Seen = {
  file: Pick<ShownFile, 'id' | 'name'>
  annex: CheckedAnnex
  directory: Directory
  reading: ReturnType<typeof readingPanel>
  sheets: readonly string[]
  version: number
}

/** What each row would do. Rows with problems come first, because somebody has to correct them. */
export function annexPage(
  order: OrderTable,
  {file, annex, directory, reading, sheets, version}: Seen,
  query: Record<string, string>,
  t: Translate,
) {
  const path = `${annexesPath(order.id)}/${file.id}`
  const {refused, accepted, present} = annex
  const warned = accepted.filter(({warning}) => warning)
  const named = warned
    .slice(0, maxNamed)
    .flatMap(({name, warning}) => (warning ? `${name}: ${warningText(warning, t)}` : []))
  const views = {refused, accepted, ...(warned.length > 0 && {warned}), ...(present.length > 0 && {present})} as Record<
    'refused' | 'warned' | 'accepted' | 'present',
    (TakenRow | CheckedAnnex['refused'][number])[]
  >
  const {view, shown, ...paged} = rowsShown(views, path, query, (each, count) => t(`annex.view.${each}`, {count}))
  const count = accepted.length
  const wrong = refused.length
  return {
    ...pageHead(file.name, ...above(t, order), {label: t('annex.title'), href: annexesPath(order.id)}),
    sentence: t('annex.sentence', {accepted: count, refused: wrong}),
    warned:
      warned.length > 0
        ? {
            tone: 'attention',
            title: t('annex.hasWarned'),
            text: null,
            items: [{text: t('annex.view.warned', {count: warned.length}), href: `${path}?view=warned`}],
          }
        : null,
    reading,
    apply:
      count > 0
        ? confirmButton(
            {
              action: `${path}/application`,
              label: t('annex.apply', {count}),
              what: t('annex.applyWhat', {count, subject: order.subject}),
              follows: [
                ...(warned.length > 0 ? [t('annex.applyWarned', {count: warned.length})] : []),
                ...named,
                t('annex.applyDraft'),
                ...(wrong > 0 ? [t('annex.applyLeaves', {count: wrong})] : []),
                ...describeUnanswered(reading, t),
              ],
              version,
            },
            t,
          )
        : null,
    refusedFile: wrong > 0 ? `${path}/refused.xlsx` : null,
    back: orderPath(order.id),
    ...paged,
    wrong: view === 'refused',
    items: shown.map((each) => ({
      sheet: null,
      ...rowAt(each.row, sheets),
      name: each.name,
      says: 'line' in each ? describeLine(each, directory, t) : null,
      warning: 'line' in each && each.warning ? warningText(each.warning, t) : null,
      problems: 'problems' in each ? describeProblems(each.problems, t) : [],
    })),
    none: t(`annex.none.${view}`),
  }
}

/** What the line changes for the official, in one sentence. */
const describeLine = ({line}: TakenRow, directory: Directory, t: Translate): string =>
  [
    postName({
      positionTitle: line.toPositionTitle,
      positionType: line.toPositionType,
      positionLevel: line.toPositionLevel,
    }),
    line.toPositionNumber === null ? null : t('order.changeOf.post', {number: line.toPositionNumber}),
    directory.get(line.toUnitId ?? '')?.label,
    renewalText(line, t),
    line.toSalary === null ? null : t('order.changeOf.salary', {salary: line.toSalary}),
    line.untilOn === null ? null : t('order.changeOf.until', {day: line.untilOn}),
  ]
    .filter(Boolean)
    .join(' · ') || t(`order.kind.${line.action}`)
