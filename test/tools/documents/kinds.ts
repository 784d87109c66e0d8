// Derives the kinds of document from the program's own definitions. A kind is written as its group and name, such as
// `order promote`.
import type {Deps} from '#core'
import {docketStepKinds} from '#modules/integrity/kinds.ts'
import {disciplineKinds, historiesChangedByOrderAction, orderKinds} from '#modules/personnel/order/order.ts'
import {loadApprovalKinds} from '#services/approvals/decision.ts'
import {loadDocumentTemplates} from '#services/documents/template.ts'
import {loadModuleRoutes} from '#web'
import {readViews, viewsFolder} from '#web/rendering/read-views.ts'
import {nonPrintDocumentRoutes} from './addresses.ts'

/** The patterns of all addresses that show a document. */
export async function listDocumentRoutes(deps: Deps): Promise<string[]> {
  const pages = (await loadModuleRoutes(deps)).stack.filter(({methods}) => methods.includes('GET'))
  const printed = pages.map(({path}) => String(path)).filter((path) => /\/print(\/|$)/.test(path))
  return [...new Set([...printed, ...nonPrintDocumentRoutes])].sort()
}

/**
 * Personnel actions that never have an order document of their own, but only appear as an entry in another type of
 * order. They need no sample document.
 */
const lineActions = ['put-out', 'reinstate']

/** Every kind of document that needs a sample. */
export async function listDocumentKinds(deps: Deps): Promise<string[]> {
  const orders = new Set([...orderKinds, ...disciplineKinds, ...Object.keys(historiesChangedByOrderAction)])
  const groups = {
    address: await listDocumentRoutes(deps),
    view: [...readViews(viewsFolder)].filter(([, source]) => source.includes('layouts/sheet')).map(([name]) => name),
    template: (await loadDocumentTemplates(deps)).map(({name}) => name),
    request: [...(await loadApprovalKinds(deps.modules)).keys()],
    order: [...[...orders].filter((kind) => !lineActions.includes(kind)), 'with-annex', 'with-limits'],
    step: docketStepKinds.filter(({paper}) => paper).map(({kind}) => kind),
  }
  return Object.entries(groups).flatMap(([group, names]) => names.map((name) => `${group} ${name}`))
}
