// Helpers for navigating a meeting pack (the combined agenda papers) on screen: page labels, link anchors and the
// go-to-page form.
import type {Translate} from '#core'
import {buildNormalisedSearchText} from '#thai'
import {meetingPath} from '../meeting/meeting.ts'
import {formatPageRange} from '../pack/pack.ts'
import type {AgendaItemTable} from '../tables.ts'
import {agendaItemPath} from './agenda-item.ts'

/** The page numbers in a meeting pack, keyed by section ID (such as an item or a file). */
export type PageLabels = ReadonlyMap<string, readonly string[]>

export const goToPagePath = (meetingId: string): string => `${meetingPath(meetingId)}/page`

/** Builds the model of the view `_go-to-page`. Returns null while the pack has no page numbers. */
export const buildGoToPageForm = (meetingId: string, labels: PageLabels, typed = '') =>
  labels.size > 0 ? {action: goToPagePath(meetingId), typed} : null

export const enclosureReaderPath = (item: Pick<AgendaItemTable, 'id' | 'meetingId'>, fileId: string): string =>
  `${agendaItemPath(item)}/papers/${fileId}/text`

/** Returns the HTML anchor of one page of an enclosure. `at` counts from 0. */
export const enclosurePageAnchor = (fileId: string, at: number): string => `paper-${fileId}-${at + 1}`

/** Labels an enclosure's page with its number in the meeting pack, or else its number within the file. */
export const formatEnclosurePage = (labels: readonly string[] | undefined, at: number, t: Translate): string =>
  labels?.[at] ? t('pack.page.inPack', {page: labels[at]}) : t('pack.page.inFile', {page: at + 1})

/** Returns the pack's page numbers, or none for a withdrawn item, whose pages are no longer in the pack. */
export const getPageLabelsUnlessWithdrawn = ({state}: AgendaItemTable, labels: PageLabels): PageLabels =>
  state === 'withdrawn' ? new Map() : labels

export function formatItemPageRanges(item: AgendaItemTable, all: PageLabels) {
  const labels = getPageLabelsUnlessWithdrawn(item, all)
  return {
    packPages: formatPageRange(labels.get(item.id)),
    minutesPages: formatPageRange(labels.get(`minutes-${item.id}`)),
  }
}

/**
 * Parses a page number that a user entered, such as 'หน้า ๕ ก' into `5ก`. Returns null if the text is not a page
 * number.
 */
export const parseEnteredPageNumber = (typed: string): string | null =>
  /^(?:หน้า(?:ที่)?|น\.|page|p\.?)?0*(\d[\dก-ฮ./-]{0,20}?)\.?$/.exec(buildNormalisedSearchText(typed))?.[1] ?? null
