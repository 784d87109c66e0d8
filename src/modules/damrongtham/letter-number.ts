import type {Deps, Tx} from '#core'
import {issueRegisterNumber, letterRegisterCode, type NumberedDocument} from '#services/registers'
import {requireLetterNumberPrefix} from '#services/settings'

/**
 * Takes the next number from the register of outgoing letters, formatted for printing. `holder` describes the letter
 * that gets the number. Its label appears in the register, which HR staff read, so the label must not identify a
 * matter.
 */
export async function allocateOutgoingLetterNumber(
  tx: Tx,
  deps: Deps,
  provinceId: string,
  holder: Omit<NumberedDocument, 'on'>,
) {
  const register = {provinceId, code: letterRegisterCode}
  const {number} = await issueRegisterNumber(tx, deps, register, {manner: 'next'}, {...holder, on: tx.today})
  return `${await requireLetterNumberPrefix(tx.db, tx.today)}/${number}`
}
