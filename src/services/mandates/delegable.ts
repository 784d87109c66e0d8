// What a delegation can be limited to: types of approval request, and the documents that are signed without a request.
import {listDeclaredDocuments, type Module} from '#core'
import {loadApprovalKinds} from '#services/approvals'

declare module '#core' {
  interface DocumentDeclaration {
    /**
     * The group of documents that a delegation must cover, if this one is signed without an approval request. `matter`
     * names the group in a mandate.
     */
    delegation?: {matter: string; label: string}
  }
}

export const loadDelegableMatters = async (modules: readonly Module[]): Promise<ReadonlyMap<string, {label: string}>> =>
  new Map<string, {label: string}>([
    ...(await loadApprovalKinds(modules)),
    ...listDeclaredDocuments(modules).flatMap(({delegation: own}) => (own ? [[own.matter, own] as const] : [])),
  ])
