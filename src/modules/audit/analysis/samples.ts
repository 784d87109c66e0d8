// Samples from a ledger that anybody can draw again (docs/sampling.md). Amounts count without their sign.
import {invalidField} from '#lib'
import {drawSample} from '../paper/sample.ts'
import type {Found, Hit, Part, SampleKind, Terms} from './analysis.ts'
import {type Book, countWhere, partsOf, remarkOn, sizeOf} from './book.ts'

/** @throws Refusal invalid: the ledger allows no such sample */
export function drawFrom(book: Book, kind: SampleKind, terms: Terms): Found {
  const {count} = book
  const {size, seed} = terms
  if (size > count) throw invalidField('size', 'paper.problem.sampleTooLarge', {count})
  if (kind === 'random')
    return {hits: drawSample({count, size, seed, method: 'random'}).map((line) => ({lines: [line]}))}
  return kind === 'strata' ? byStrata(book, terms) : byMoney(book, terms)
}

function byStrata(book: Book, {size, seed, bounds}: Terms): Found {
  const stratumOf = (line: number) => bounds.findLastIndex((bound) => sizeOf(book, line) > bound) + 1
  const parts = shared(partsOf(book, bounds.length + 1, stratumOf), size)
  const strata = parts.map(({count, drawn}, place) => ({
    places: new Set(drawSample({count, size: drawn, seed: `${seed}/${place + 1}`, method: 'random'})),
    passed: 0,
  }))
  const hits: Hit[] = []
  for (let line = 1; line <= book.count; line++) {
    const place = stratumOf(line)
    const stratum = strata[place]
    if (stratum?.places.has(++stratum.passed)) hits.push({lines: [line], note: {stratum: place + 1}})
  }
  const unknown = countWhere(book, (line) => Number.isNaN(book.amount[line]))
  return {hits, parts, ...(unknown > 0 && {said: remarkOn('noAmount', unknown)})}
}

/** One for each stratum with rows; then one by one to that which would have the most money for each item drawn. */
function shared(strata: readonly Part[], size: number): Required<Part>[] {
  const parts = strata.map((part) => ({...part, drawn: Math.min(part.count, 1)}))
  const fewest = parts.filter(({drawn}) => drawn > 0).length
  if (size < fewest) throw invalidField('size', 'analysis.problem.fewerThanStrata', {fewest})
  const weight = (one: Required<Part>, other: Required<Part>) => BigInt(one.amount) * BigInt(other.drawn + 1)
  for (let left = size - fewest; left > 0; left--) {
    const open = parts.filter(({count, drawn}) => drawn < count)
    open.reduce((best, part) => (weight(part, best) >= weight(best, part) ? part : best)).drawn += 1
  }
  return parts
}

/** Every satang is an item, and a row is drawn with any of its satang. */
function byMoney(book: Book, {size, seed}: Terms): Found {
  const total = partsOf(book, 1, () => 0)[0]?.amount ?? 0
  if (total < size || !Number.isSafeInteger(total)) throw invalidField('kind', 'analysis.problem.noMoney')
  const drawn = drawSample({count: total, size, seed, method: 'interval'})
  const hits: Hit[] = []
  for (let line = 1, sum = 0, next = 0; next < size; line++) {
    const first = next
    sum += sizeOf(book, line)
    while ((drawn[next] ?? Number.NaN) <= sum) next += 1
    if (next > first) hits.push(next - first > 1 ? {lines: [line], note: {count: next - first}} : {lines: [line]})
  }
  return {hits, said: [{key: 'analysis.remark.interval', values: {total, interval: Math.ceil(total / size)}}]}
}
