import {globSync, readFileSync} from 'node:fs'
import test from 'ava'
import {translateCitation} from '#core'
import {getBuiltInLegalFacts} from '#modules/compliance/legal-source/legal-source.ts'

const act = 'พระราชบัญญัติระเบียบข้าราชการพลเรือน พ.ศ. 2551'

test('every citation supplied with Mukda has an English translation, including its clause', (t) => {
  const citations = [...getBuiltInLegalFacts().values()].map(({instruments, clause}) =>
    instruments.length > 0 ? `${instruments.join(' และ')} ${clause ?? ''}` : '',
  )
  for (const file of globSync('rules/**/*.json'))
    JSON.parse(readFileSync(file, 'utf8'), (_key, value) => {
      if (typeof value?.instrument === 'string') citations.push(`${value.instrument} ${value.clause ?? ''}`)
      return value
    })
  citations.push(...Object.values<string>(JSON.parse(readFileSync('rules/sources/instruments.json', 'utf8'))))
  t.true(citations.length > 300)
  t.deepEqual(
    citations.filter((citation) => citation && !translateCitation('en', citation).endsWith('(unofficial translation)')),
    [],
  )
})

test('clause references are translated', (t) => {
  t.is(translateCitation('en', `${act} มาตรา 57`), 'Civil Service Act B.E. 2551, section 57 (unofficial translation)')
  t.is(translateCitation('en', 'ข้อ 9 วรรคสอง'), 'clause 9, paragraph 2')
  t.is(translateCitation('en', 'มาตรา 114, 116 และ 118'), 'sections 114, 116 and 118')
})

test('a citation is not translated for Thai readers, or when it names a legal instrument entered by the office', (t) => {
  t.is(translateCitation('th', `${act} มาตรา 57`), `${act} มาตรา 57`)
  for (const typed of ['ระเบียบของสำนักงาน ข้อ 5', `${act} ฉบับของสำนักงาน`, 'Office manual'])
    t.is(translateCitation('en', typed), typed)
})
