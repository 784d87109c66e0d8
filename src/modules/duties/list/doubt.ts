// A list that was not read in its source says so wherever somebody judges by it.

import type {Translate} from '#core'
import type {Note} from '#services/documents'
import type {DutyTable} from '../duty.ts'

/** For the partial `callout`. */
export const doubtOf = ({listCertainty, listSource}: DutyTable, t: Translate) =>
  listCertainty === 'confirmed'
    ? null
    : {
        tone: 'info',
        title: t(`duty.listCertainty.${listCertainty}`),
        text: t('duty.listFrom', {source: listSource}),
        items: [],
      }

/** Above a form, unless that was refused. */
export const doubted = <Page extends {refused: object | null}>(page: Page, duty: DutyTable, t: Translate) => ({
  ...page,
  refused: page.refused ?? doubtOf(duty, t),
})

/** Beside a paper. */
export function doubtNotes(duty: DutyTable, t: Translate): Note[] {
  const doubt = doubtOf(duty, t)
  return doubt ? [{text: `${doubt.title} · ${doubt.text}`, href: null}] : []
}
