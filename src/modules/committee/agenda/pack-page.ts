// The pages of the pack, as the reader on a screen names and finds them.
import type {Translate} from '#core'
import {searchText} from '#thai'
import {meetingPath} from '../meeting/meeting.ts'
import {pageRange} from '../pack/pack.ts'
import type {AgendaItemTable} from '../tables.ts'

/** What `pageLabelsOf` gives. */
export type PageLabels = ReadonlyMap<string, readonly string[]>

export const goToPagePath = (meetingId: string): string => `${meetingPath(meetingId)}/page`

/** For the view `_go-to-page`; null while the pack has no numbers. */
export const goToPageForm = (meetingId: string, labels: PageLabels, typed = '') =>
  labels.size > 0 ? {action: goToPagePath(meetingId), typed} : null

/** The id of an enclosure's page on its item's page. `at` counts from 0. */
export const pageAnchor = (fileId: string, at: number): string => `paper-${fileId}-${at + 1}`

/** By its number in the pack, or else in its file. */
export const pageName = (labels: readonly string[] | undefined, at: number, t: Translate): string =>
  labels?.[at] ? t('pack.page.inPack', {page: labels[at]}) : t('pack.page.inFile', {page: at + 1})

/** The pages of a withdrawn item are no longer in the pack. */
export const labelsFor = ({state}: AgendaItemTable, labels: PageLabels): PageLabels =>
  state === 'withdrawn' ? new Map() : labels

export function itemPages(item: AgendaItemTable, all: PageLabels) {
  const labels = labelsFor(item, all)
  return {packPages: pageRange(labels.get(item.id)), minutesPages: pageRange(labels.get(`minutes-${item.id}`))}
}

/** 'หน้า ๕ ก' is page 5ก. Null if it is no page number. */
export const typedPageLabel = (typed: string): string | null =>
  /^(?:หน้า(?:ที่)?|น\.|page|p\.?)?0*(\d[\dก-ฮ./-]{0,20}?)\.?$/.exec(searchText(typed))?.[1] ?? null
