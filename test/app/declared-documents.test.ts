import {existsSync} from 'node:fs'
import test from 'ava'
import {modules} from '#app/modules.ts'
import {langs, listDeclaredDocuments, translator} from '#core'
import {readText} from '#lib'
import {listRuleSubjects} from '#modules/compliance/rule-subject.ts'
import {loadDocumentTemplates} from '#services/documents/template.ts'
import {listEditableDocuments} from '#services/documents/wording/editable.ts'

const documents = listDeclaredDocuments(modules)
const listRepeated = (names: string[]) => names.filter((name, index) => names.indexOf(name) !== index)

test('no two documents, templates or editable texts have the same name', async (t) => {
  for (const named of [documents, await loadDocumentTemplates({modules}), await listEditableDocuments({modules})]) {
    t.true(named.length > 50)
    t.deepEqual(listRepeated(named.map(({name}) => name)), [])
  }
})

test('a document bears the name of its template or editable text, unless its requests are stored under another', async (t) => {
  const differing: string[] = []
  for (const {name, template, editable} of documents)
    for (const part of [await template?.(), await editable?.()])
      if (part && part.name !== name) differing.push(`${name}: ${part.name}`)
  t.deepEqual(differing, ['personnel-order: order', 'discipline: docket-paper'])
})

test('the template that an approval request archives is the declared template of its document', async (t) => {
  for (const {name, approval, template} of documents) {
    const printed = (await approval?.())?.printed
    if (printed) t.is(printed.name, (await template?.())?.name ?? '', name)
  }
})

test('the key of an action from paper has one handler, even if two documents share it', (t) => {
  const handlers = [...documents.map(({paper}) => paper), ...modules.map(({lateActs}) => lateActs)]
  const byKey = Map.groupBy(
    handlers.flatMap((some) => Object.entries<unknown>(some ?? {})),
    ([key]) => key,
  )
  t.true(byKey.size > 50)
  for (const [key, declared] of byKey) t.is(new Set(declared.map(([, handler]) => handler)).size, 1, key)
})

test('a rule that awaits a signature exists and reads the named facts, and its document has an approval request', (t) => {
  const subjects = listRuleSubjects(modules).map(({subject}) => subject)
  for (const {name, approval, awaitedBy = {}} of documents)
    for (const [rule, {fact, otherFacts = []}] of Object.entries(awaitedBy)) {
      t.truthy(approval, name)
      t.true(existsSync(`rules/${rule}.json`), rule)
      const file = readText(`rules/${rule}.json`)
      const subject = subjects.find((each) => each.name === JSON.parse(file).subject)
      for (const each of [fact ?? [], otherFacts].flat())
        t.true(file.includes(`"${each}"`) && each in (subject?.facts ?? {}), `${rule}: ${each}`)
    }
})

test('a group for delegations has one label, and does not bear the name of a document', (t) => {
  const groups = new Set(documents.flatMap(({delegation}) => delegation ?? []))
  t.true(groups.size > 5)
  t.deepEqual(listRepeated([...[...groups].map(({matter}) => matter), ...documents.map(({name}) => name)]), [])
})

test('every label of a declaration exists in both languages', async (t) => {
  const parts: ({label: string} | undefined)[] = modules.flatMap(({lateActs = {}}) => Object.values(lateActs))
  for (const {approval, paper = {}, paperForm, delegation} of documents)
    parts.push(
      await approval?.(),
      paperForm,
      delegation,
      ...(await Array.fromAsync(Object.values(paper), (load) => load())),
    )
  for (const lang of langs)
    for (const {label} of parts.flatMap((part) => part ?? [])) t.not(translator(lang)(label), label)
})
