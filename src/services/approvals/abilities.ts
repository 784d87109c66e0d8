import {type DefineAbilities, type Office, offices} from '#core'

declare module '#core' {
  interface Permissions {
    DecisionStep: 'read' | 'decide' | 'follow' | 'record'
    Decision: 'read' | 'recall' | 'record'
  }
}

/** Approval requests that pass through the governor's front office. */
const throughFrontOffice = {office: {$in: ['governor', 'deputy-governor']}}

/** The Chief of the Provincial Office heads one unit, but requests of the whole province pass through him too. */
const reachOf = (office: Office, units: string[], provinces: string[]): string[] =>
  office === 'head-of-office' ? [...units, ...provinces] : units

/**
 * The holder of an office decides the requests that reach it from his units; a delegate does so within his order, and
 * whoever acts for an office in its place. Whoever signed a request may read it for good. The front office records what
 * was signed on paper but never decides. Nobody signs his own request, but he may record what others signed, with
 * the scan as proof.
 */
export const abilities: DefineAbilities = ({actor, allow, forbid, has, units, provinces, mandates}) => {
  if (actor.kind !== 'account') return
  const me = actor.accountId
  for (const office of offices)
    if (has(office)) {
      const unitId = {$in: reachOf(office, units(office), provinces(office))}
      allow(['read', 'decide'], 'DecisionStep', {office, unitId})
    }
  for (const {mandate, ...place} of mandates()) {
    const {kind, office, matters, limit} = mandate
    const reached = kind === 'delegated' ? place.units : reachOf(office, place.units, place.provinces)
    allow(['read', 'decide'], 'DecisionStep', {
      office,
      unitId: {$in: reached},
      ...(matters === null ? {} : {matter: {$in: matters}}),
      ...(limit === null ? {} : {$or: [{amount: null}, {amount: {$lte: limit}}]}),
    })
  }
  if (has('front-office'))
    allow(['follow', 'record'], 'DecisionStep', {...throughFrontOffice, unitId: {$in: units('front-office')}})
  allow('read', 'DecisionStep', {signedBy: me})
  allow(['read', 'recall'], 'Decision', {proposedBy: me})
  if (!actor.token) allow('record', 'Decision', {proposedBy: me})
  forbid(['decide', 'record'], 'DecisionStep', {proposedBy: me})
}
