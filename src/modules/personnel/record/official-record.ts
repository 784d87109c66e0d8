// Only readers who may see everything in the record may print it, so that it is never incomplete.
import {entryKinds} from '../entry/entry-kind.ts'

const fields = ['birthDate', 'enteredOn', 'retiresOn', 'salary', 'nationalId'] as const

const shown = [...fields, ...entryKinds.filter(({narrow}) => !narrow).map(({reads}) => reads)]

/** `may`: whether the reader may see a field of this official. */
export const mayPrintRecord = (may: (field: string) => boolean): boolean => shown.every(may)
