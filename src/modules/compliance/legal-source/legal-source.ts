// Reads the legal facts in `rules/sources`, which rules and comments cite by codes such as DP-03.
import {readdirSync} from 'node:fs'
import {join} from 'node:path'
import {fileURLToPath} from 'node:url'
import {z} from 'zod'
import {once, readText} from '#lib'

export const legalFactCertainties = [
  'confirmed',
  'confirmed-sister',
  'partly-confirmed',
  'practice',
  'recalled',
  'doubtful',
  'design',
] as const

const text = z.string().trim().min(1)
const bilingual = z.strictObject({th: text, en: text})
const instrumentsSchema = z.record(text, text)
const publicationsSchema = z.record(text, z.strictObject({title: bilingual, address: text.nullable()}))
const sourceSchema = z.union([
  z.strictObject({publication: text, clause: text.optional()}),
  z.strictObject({address: text}),
])
const factSchema = z.strictObject({
  code: z.string().regex(/^([A-Z]{2,3}-\d\d|GIAS \d+\.\d+|[A-Z]+\d\d \d+)$/),
  statement: bilingual,
  instruments: z.array(text),
  clause: text.nullable(),
  certainty: z.enum(legalFactCertainties),
  sources: z.array(sourceSchema).min(1).nullable(),
})

/**
 * The publication in which a statement of law was found. The clause number refers to this publication, which is not
 * always the law or regulation itself.
 */
type PublicSource = {title: z.infer<typeof bilingual> | null; clause: string | null; address: string | null}

/**
 * A statement of law that rules can cite by its code. The source files refer to laws and publications by short keys,
 * which are expanded here to full names.
 */
export type LegalFact = Omit<z.infer<typeof factSchema>, 'sources'> & {sources: PublicSource[]}

function readValidated<T>(file: string, schema: z.ZodType<T>): T {
  try {
    return schema.parse(JSON.parse(readText(file)))
  } catch (cause) {
    throw new Error(`${file}: ${cause instanceof z.ZodError ? z.prettifyError(cause) : String(cause)}`, {cause})
  }
}

function requireEntry<T>(table: Record<string, T>, key: string, code: string): T {
  const entry = table[key]
  if (entry === undefined) throw new Error(`${code} refers to the unknown instrument or publication ${key}.`)
  return entry
}

/**
 * Returns the legal facts of a folder by their codes.
 * @throws Error when an entry is malformed, repeats a code, or refers to an unknown instrument or publication
 */
export function loadLegalFacts(folder: string): ReadonlyMap<string, LegalFact> {
  const instruments = readValidated(join(folder, 'instruments.json'), instrumentsSchema)
  const publications = readValidated(join(folder, 'publications.json'), publicationsSchema)
  const entries = readdirSync(join(folder, 'facts'))
    .filter((name) => name.endsWith('.json'))
    .flatMap((name) => readValidated(join(folder, 'facts', name), z.array(factSchema)))
  const facts = new Map<string, LegalFact>()
  for (const entry of entries) {
    const {code} = entry
    if (facts.has(code)) throw new Error(`${code} is defined twice.`)
    if (entry.clause && entry.instruments.length === 0) throw new Error(`${code} has a clause but no instrument.`)
    facts.set(code, {
      ...entry,
      instruments: entry.instruments.map((key) => requireEntry(instruments, key, code)),
      sources: (entry.sources ?? []).map((source) =>
        'publication' in source
          ? {...requireEntry(publications, source.publication, code), clause: source.clause ?? null}
          : {title: null, clause: null, address: source.address},
      ),
    })
  }
  return facts
}

/**
 * Returns the statements of law that come with Mukda, keyed by codes such as DP-03. The files are read on first use,
 * not at start-up.
 */
export const getBuiltInLegalFacts = once(() =>
  loadLegalFacts(fileURLToPath(new URL('../../../../rules/sources/', import.meta.url))),
)
