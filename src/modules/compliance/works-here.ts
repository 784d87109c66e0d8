import type {Actor, Role} from '#core'
import {isOfOneRecord} from '#services/accounts'

/** Somebody with access to a single record can read its results there; correcting them is not his task. */
export const worksHere = ({grants}: Actor): boolean => grants.some(({role}) => !isOfOneRecord(role))

const watchingRoles: Role[] = ['governor', 'deputy-governor', 'head-of-office', 'front-office']

/** Those who lead the province see all results, but others keep the records and mend them. */
export const onlyWatches = ({grants}: Actor): boolean =>
  grants.every(({role}) => watchingRoles.includes(role) || isOfOneRecord(role))
