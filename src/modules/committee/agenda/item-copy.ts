// Printed copies of secret documents. Each copy is numbered, is issued to one member and must be returned.
import type {AgendaItemTable, RecusalTable} from '../tables.ts'
import {agendaItemPath} from './agenda-item.ts'
import {isRecusalActive} from './recusal.ts'
import type {ItemCopyTable} from './tables.ts'

export const itemCopiesPath = (item: Pick<AgendaItemTable, 'id' | 'meetingId'>): string =>
  `${agendaItemPath(item)}/copies`

/** Whether a copy is printed and has not been returned. */
export const isCopyUnreturned = ({returnedOn, electronic}: ItemCopyTable): boolean => returnedOn === null && !electronic

/** Members who may be given a copy: they are not recused from the item and have no copy yet. */
export function listMembersEligibleForSecretCopy<S extends {id: string}>(
  seats: readonly S[],
  copies: readonly ItemCopyTable[],
  recusals: readonly Pick<RecusalTable, 'memberId' | 'kept' | 'liftedAt'>[],
): S[] {
  const has = new Set(copies.filter(isCopyUnreturned).map(({memberId}) => memberId))
  const out = new Set(recusals.filter(isRecusalActive).map(({memberId}) => memberId))
  return seats.filter(({id}) => !has.has(id) && !out.has(id))
}
