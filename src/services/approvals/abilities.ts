import {type DefineAbilities, type Office, offices} from '#core'

declare module '#core' {
  interface Permissions {
    DecisionStep: 'read' | 'decide' | 'follow' | 'record'
    /** `author` only tells which requests he proposed himself; it opens none. */
    Decision: 'read' | 'recall' | 'record' | 'author'
  }
}

/** A request belongs to the office: a module allows this to whoever may propose such a record today. */
export const proposerActions = ['read', 'recall', 'record'] as const

/** Approval requests that pass through the governor's front office. */
const throughFrontOffice = {office: {$in: ['governor', 'deputy-governor']}}

/** The Chief of the Provincial Office heads one unit, but requests of the whole province pass through him too. */
const reachOf = (office: Office, units: string[], provinces: string[]): string[] =>
  office === 'head-of-office' ? [...units, ...provinces] : units

/**
 * The holder of an office decides the requests that reach it from his units; a delegate does so within his order, and
 * whoever acts for an office in its place. A former signer still sees what bears his name, but not its content. The front
 * office records what was signed on paper but never decides. Nobody signs his own request, but the proposing office may
 * record what others signed, with the scan as proof.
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
  allow('follow', 'DecisionStep', {signedBy: me})
  allow('author', 'Decision', {proposedBy: me})
  // `knownDecision` sets `isOwn`
  allow('record', 'Decision', {isOwn: true})
  if (actor.token) forbid('record', 'Decision')
  forbid(['decide', 'record'], 'DecisionStep', {proposedBy: me})
}
