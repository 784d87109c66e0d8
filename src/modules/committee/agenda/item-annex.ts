import {formatAnnex} from '#services/agenda-offers'
import type {AgendaItemTable} from '../tables.ts'

/** Returns an item's background as it is read: followed by the table of the record that was offered. */
export const formatItemBackground = ({background, annex}: Pick<AgendaItemTable, 'background' | 'annex'>) =>
  [background, formatAnnex(annex)].filter(Boolean).join('\n\n') || null
