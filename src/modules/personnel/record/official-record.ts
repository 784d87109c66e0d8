// Only readers who may see everything in the record may print it, so that it is never incomplete.
import {type Caller, can} from '#core'
import {entryKinds} from '../entry/entry-kind.ts'

const fields = ['birthDate', 'enteredOn', 'retiresOn', 'salary', 'nationalId'] as const

const shown = [...fields, ...entryKinds.filter(({narrow}) => !narrow).map(({reads}) => reads)]

/** `may`: whether the reader may see a field of this official. */
export const mayPrintRecord = (may: (field: string) => boolean): boolean => shown.every(may)

/** The paper for a new office adds his leave, which is closed to tokens. */
export const mayPrintMove = ({ability, actor}: Caller, row: {id: string; unitId: string}): boolean =>
  !actor.token && can(ability, 'read', 'OfficialLeave', row)

export const movesOut = ({action, state}: {action: string; state: string}): boolean =>
  action === 'move-out' && state !== 'cancelled'
