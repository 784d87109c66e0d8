import {existsSync, readdirSync} from 'node:fs'
import test from 'ava'
import {modules} from '#app/modules.ts'
import {listProposedTexts} from '#services/proposed-texts/sent-texts.ts'
import type {Copy} from '../support/copies/copy.ts'

const lists = await Promise.all(readdirSync('test/support/copies').map((file) => import(`../support/copies/${file}`)))
const copies = lists.flatMap((list) => Object.values(list) as Copy[][]).flat()

test('the list of copies names exactly the declared proposed texts', async (t) => {
  const listed = new Set(copies.flatMap((copy) => ('texts' in copy ? copy.texts : [])))
  t.deepEqual([...listed].sort(), (await listProposedTexts(modules)).map(({name}) => name).sort())
})

test('every copy that follows its source names an existing test', (t) => {
  t.deepEqual(
    copies.filter((copy) => 'test' in copy && !existsSync(`test/${copy.test}`)),
    [],
  )
})

test('a module hears every record type whose change its sent texts report', async (t) => {
  for (const {name, proposedTexts} of modules) {
    const needed = new Set((await proposedTexts?.read())?.flatMap(({touchedBy}) => touchedBy?.hears ?? []))
    t.deepEqual([...needed.difference(new Set(proposedTexts?.hears))], [], name)
  }
})

test('every invariant has a name of its own', (t) => {
  const names = modules.flatMap(({invariants = []}) => invariants.map(({name}) => name))
  t.deepEqual(names, [...new Set(names)])
})
