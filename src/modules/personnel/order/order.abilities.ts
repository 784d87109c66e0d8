import type {DefineAbilities, Role} from '#core'
import {proposerActions} from '#services/approvals'
import {orderMatter} from './order.ts'

/** Proposed or approved, but not issued yet. */
const underWay = {state: {$in: ['proposed', 'approved']}}

/**
 * HR of the province makes and records orders. The governor, his deputies and the head of the office read issued
 * orders; of these, only the governor reads secret ones. Nobody but HR reads a draft: whoever decides it reads its
 * paper and the results of the rules for its lines.
 */
export const orderAbilities: DefineAbilities = ({actor, allow, has, provinces}) => {
  if (actor.kind !== 'account') return
  const keeping: Role[] = ['hr-head', 'hr-officer']
  if (has(...keeping)) {
    allow(['read', 'draft'], 'Order', {unitId: {$in: provinces(...keeping)}})
    allow(['read', 'correct'], 'OrderLine', {unitId: {$in: provinces(...keeping)}})
    allow(proposerActions, 'Decision', {matter: orderMatter, unitId: {$in: provinces(...keeping)}})
  }
  if (has('governor')) {
    const own = {unitId: {$in: provinces('governor')}}
    allow('read', 'Order', {...own, issued: true})
    allow('read', 'OrderLine', {...own, issued: true})
    allow('read', 'OrderLine', {...own, ...underWay})
  }
  const others: Role[] = ['deputy-governor', 'head-of-office']
  if (has(...others)) {
    const open = {unitId: {$in: provinces(...others)}, secret: false}
    allow('read', 'Order', {...open, issued: true})
    allow('read', 'OrderLine', {...open, issued: true})
    allow('read', 'OrderLine', {...open, ...underWay})
  }
}
