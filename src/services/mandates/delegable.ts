// What a delegation can be limited to: types of approval request, and the documents that are signed without a request.
import type {Module} from '#core'
import {loadApprovalKinds} from '#services/approvals'

declare module '#core' {
  interface Module {
    /** The module's documents that are signed without an approval request. `matter` names them in a mandate. */
    delegableDocuments?: {matter: string; label: string}
  }
}

export const loadDelegableMatters = async (modules: readonly Module[]): Promise<ReadonlyMap<string, {label: string}>> =>
  new Map<string, {label: string}>([
    ...(await loadApprovalKinds(modules)),
    ...modules.flatMap(({delegableDocuments: own}) => (own ? [[own.matter, own] as const] : [])),
  ])
