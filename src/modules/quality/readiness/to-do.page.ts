// What would make the unit readier. Each thing is listed once, even if several standards ask for it.
import type {Translate} from '#core'
import type {Day} from '#thai'
import {type Standard, standardPath} from '../standard/standard.ts'
import {type ReadinessParams, readinessPath} from './params.ts'
import {asksOf, standardsBehind} from './readiness.page.ts'
import type {Readiness, Seen} from './readiness.ts'

type ToDoParams = {asked: ReadinessParams; readiness: Readiness; today: Day}
type Thing = {label: string; href: string; tone: string; lacks: string | null; standards: Set<string>}

/** Ordered by how many standards ask for it, the most first. */
export function toDo(standards: readonly Standard[], {asked: params, readiness, today}: ToDoParams, t: Translate) {
  const things = new Map<string, Thing>()
  const add = (key: string, standard: string, thing: () => Omit<Thing, 'standards'>) => {
    const known = things.get(key) ?? {...thing(), standards: new Set<string>()}
    things.set(key, known)
    known.standards.add(standard)
  }
  for (const standard of standards)
    for (const {code, seen, asks} of standardsBehind(readiness, standard)) {
      // links use the codes of the edition that the reader chose, not those that the collectors are sorted by
      const href = readinessPath(standardPath(standard.code), params, today)
      if (asks) add(code, standard.code, () => ({label: asksOf(code, t), href, tone: 'neutral', lacks: null}))
      for (const each of seen.filter(({percent}) => percent !== null && percent < 100))
        add(each.collector, standard.code, () => ({
          label: t(`readiness.collector.${each.collector}`),
          href,
          tone: 'attention',
          lacks: lacksOf(each, t),
        }))
    }
  return [...things.values()]
    .sort((one, other) => other.standards.size - one.standards.size)
    .map(({standards: asking, lacks, ...thing}) => {
      const concerns = t('readiness.concerns', {count: asking.size})
      return {...thing, note: lacks ? `${lacks} · ${concerns}` : concerns}
    })
}

const lacksOf = ({sight: {shows, against}}: Seen, t: Translate): string =>
  against.length === 0
    ? t('readiness.missing')
    : t('readiness.lacks', {count: against.length, of: shows.length + against.length})
