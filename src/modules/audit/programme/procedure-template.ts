// The library of procedures by subject: programmes take procedures from it, and add new ones.
import {z} from 'zod'
import {idPattern} from '#lib'
import {procedureLabels} from './procedure.ts'

export const libraryPath = '/audit/procedures'
export const templatePath = (id: string): string => `${libraryPath}/${id}`

export const templateForm = z.object({...procedureLabels, version: z.coerce.number().int().catch(0)})
export type TemplateInput = z.output<typeof templateForm>

/** The ids that were ticked. */
export const taking = z.object({
  ids: z
    .union([z.string(), z.array(z.string())])
    .nullish()
    .transform((given) => [given ?? []].flat().filter((id) => idPattern.test(id)))
    .pipe(z.array(z.string()).min(1, 'programme.problem.noneTicked').max(200)),
})

export type LibraryFilter = {text?: string; subject?: string; withdrawn: boolean}

export function readLibraryFilter({q, subject, state}: Record<string, unknown>): LibraryFilter {
  const text = (value: unknown) => (typeof value === 'string' ? value.trim().slice(0, 240) : '')
  const sought = text(q)
  const about = text(subject)
  return {...(sought ? {text: sought} : {}), ...(about ? {subject: about} : {}), withdrawn: state === 'withdrawn'}
}

/** The filter as it appears in an address. */
export const filterFields = ({text, subject, withdrawn}: LibraryFilter): [string, string][] => [
  ...(text ? ([['q', text]] as [string, string][]) : []),
  ...(subject ? ([['subject', subject]] as [string, string][]) : []),
  ...(withdrawn ? ([['state', 'withdrawn']] as [string, string][]) : []),
]
