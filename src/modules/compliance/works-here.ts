import type {Actor} from '#core'
import {isOfOneRecord} from '#services/accounts'

/** Somebody with access to a single record can read its results there; correcting them is not his task. */
export const worksHere = ({grants}: Actor): boolean => grants.some(({role}) => !isOfOneRecord(role))
