// Finds the operation that a token calls. A token reaches no other address.
import type {Deps, Module} from '#core'
import {createObjectCache, idPattern} from '#lib'
import type {Operation} from './operation.ts'

export const openApiPath = '/api/openapi.json'

export const listTokenAreas = (modules: readonly Module[]): string[] => [
  ...new Set(modules.flatMap(({api}) => api?.area ?? [])),
]

export type ModuleOperation = {module: Module; area: string; operation: Operation}

const cachedOperations = createObjectCache<Module, Promise<ModuleOperation[]>>(1)

/** Loads the code of these modules' operations, on first use. */
export async function loadOperations(modules: readonly Module[]): Promise<ModuleOperation[]> {
  const load = async (module: Module) =>
    ((await module.api?.operations()) ?? []).map((operation) => ({module, area: String(module.api?.area), operation}))
  return (await Promise.all(modules.map((module) => cachedOperations(module, '', () => load(module))))).flat()
}

/** Returns the parameters of a path that fits the operation, or null. */
function matchPath({path, params: patterns}: Operation, segments: readonly string[]): Record<string, string> | null {
  const parts = path.split('/')
  if (parts.length !== segments.length) return null
  const params: Record<string, string> = {}
  for (const [index, part] of parts.entries()) {
    const segment = segments[index] ?? ''
    const name = part.startsWith(':') ? part.slice(1) : null
    if (!(name ? (patterns?.[name] ?? idPattern).test(segment) : part === segment)) return null
    if (name) params[name] = segment
  }
  return params
}

export async function findOperation({modules}: Pick<Deps, 'modules'>, method: string, path: string) {
  const segments = path.replace(/\/$/, '').split('/')
  const serving = modules.filter(({pages}) => pages?.under.includes(segments[1] ?? ''))
  for (const found of await loadOperations(serving)) {
    const params = found.operation.method === method && matchPath(found.operation, segments)
    if (params) return {...found, params}
  }
  return null
}
