// Finds what a script uses that a supported browser lacks. esbuild judges the syntax and the regular expressions, and
// MDN's data judges the built-ins and web APIs.
import {type AnyNode, type MemberExpression, parse} from 'acorn'
import {full} from 'acorn-walk'
import {transform} from 'esbuild-wasm'
import {findFeature, globalKey, isUnsupported, listSubfeatures, supportedBrowsers} from './supported-browsers.ts'

const target = Object.entries(supportedBrowsers).map(([name, version]) => name.replace('safari_ios', 'ios') + version)

/** esbuild accepts `\p{…}` only in browsers that know the newest Unicode version. MDN says whether the syntax works. */
const supported = {
  'regexp-unicode-property-escapes': !isUnsupported('javascript.regular_expressions.unicode_character_class_escape'),
}

/** Returns the first line that esbuild would have to rewrite for the supported browsers, or nothing if there is none. */
export async function findUnsupportedSyntax(source: string): Promise<string[]> {
  const print = async (browsers: string[]) => (await transform(source, {target: browsers, supported})).code.split('\n')
  const [written, rewritten] = [await print(['esnext']), new Set(await print(target))]
  const line = written.find((each) => !rewritten.has(each))
  return line === undefined ? [] : [`syntax: ${line.trim().slice(0, 100)}`]
}

const owners = ['api', 'javascript.builtins'].flatMap((area) => listSubfeatures(area).map((name) => `${area}.${name}`))

/**
 * The MDN keys of all members by their name. A script does not say which type an object has, so `x.name` is reported if
 * no type has a member of that name in all supported browsers. Members that only one engine has ever had are left out,
 * because their names are mostly ordinary words.
 */
const membersByName = Map.groupBy(
  owners.flatMap((owner) => listSubfeatures(owner).map((name) => `${owner}.${name}`)),
  (key) => key.slice(key.lastIndexOf('.') + 1),
)

function isInSeveralEngines(key: string): boolean {
  const support = findFeature(key)?.__compat?.support
  const engines = [support?.chrome, support?.firefox, support?.safari]
  return engines.filter((engine) => [engine ?? []].flat().some(({version_added}) => version_added)).length > 1
}

function findUnsupportedMember(name: string): string | undefined {
  const keys = membersByName.get(name) ?? []
  return keys.every(isUnsupported) && keys.some(isInSeveralEngines) ? `.${name}` : undefined
}

/** Returns the first of the keys that MDN knows, if that feature is unsupported. */
function pickUnsupported(...keys: string[]): string | undefined {
  const key = keys.find(findFeature)
  return key && isUnsupported(key) ? key.replace(/^(api|javascript\.builtins)\.|_static$/g, '') : undefined
}

/** A short name such as `origin` is more likely a variable than a member of `window`. */
const findUnsupportedGlobal = (name: string) =>
  pickUnsupported(globalKey(name), ...(name.length > 9 ? [`api.Window.${name}`] : []))?.replace(`${name}.`, '')

const nameOf = (node: AnyNode): string => (node.type === 'Identifier' ? node.name : '')

const memberNameOf = (node: AnyNode): string =>
  node.type === 'MemberExpression' && !node.computed && node.property.type === 'Identifier' ? node.property.name : ''

const globalObjects = ['globalThis', 'window', 'self']
const singletons: Record<string, string> = {document: 'Document', navigator: 'Navigator'}
const iteratorSources = ['keys', 'values', 'entries', 'matchAll']

function findUnsupportedAccess(node: MemberExpression, ownNames: Set<string>): string | undefined {
  const [object, name] = [nameOf(node.object), memberNameOf(node)]
  if (!name) return undefined
  if (globalObjects.includes(object)) return pickUnsupported(`api.Window.${name}`) ?? findUnsupportedGlobal(name)
  if (Object.hasOwn(singletons, object)) return pickUnsupported(`api.${singletons[object]}.${name}`)
  const statics = [`javascript.builtins.${object}.${name}`, `api.${object}.${name}_static`]
  if (statics.some(findFeature)) return pickUnsupported(...statics)
  // Iterators have methods with the same names as those of arrays, so only `map.keys().filter` shows which is meant.
  const source = node.object.type === 'CallExpression' ? node.object : null
  if (source && iteratorSources.includes(memberNameOf(source.callee)))
    if (source.arguments.length === 0 || memberNameOf(source.callee) === 'matchAll')
      return pickUnsupported(`javascript.builtins.Iterator.${name}`)
  // `bytes` is an old member of other types, but scripts call it on a Response or a Blob.
  if (name === 'bytes' && node.object.type !== 'ThisExpression') return pickUnsupported('api.Response.bytes')
  return ownNames.has(name) ? undefined : findUnsupportedMember(name)
}

/** Lists the unsupported globals (`Iterator`), static members (`Promise.try`) and other members (`.toSorted`). */
export function findUnsupportedApis(source: string): string[] {
  const nodes: AnyNode[] = []
  full(parse(source, {ecmaVersion: 'latest', sourceType: 'module'}), (node) => nodes.push(node))
  // A member that the script's own classes or objects declare is taken to be the script's own.
  const ownNames = new Set(nodes.flatMap((node) => ('key' in node ? [nameOf(node.key)] : [])))
  const declared = new Set(nodes.flatMap((node) => ('id' in node && node.id ? [nameOf(node.id)] : [])))
  const found = nodes.flatMap((node) => {
    if (node.type === 'Identifier') return declared.has(node.name) ? [] : [findUnsupportedGlobal(node.name)]
    if (node.type === 'MemberExpression') return [findUnsupportedAccess(node, ownNames)]
    // esbuild does not look into a pattern that is given to `RegExp` as a string.
    const text = node.type === 'Literal' ? node.value : node.type === 'TemplateElement' ? node.value.raw : null
    if (typeof text === 'string' && /\(\?<[=!]/.test(text))
      return [pickUnsupported('javascript.regular_expressions.lookbehind_assertion')]
    // `Object.assign(element, {role})` sets members too.
    if (node.type !== 'CallExpression' || memberNameOf(node.callee) !== 'assign') return []
    return node.arguments
      .flatMap((argument) => (argument.type === 'ObjectExpression' ? argument.properties : []))
      .map((property) => ('key' in property ? findUnsupportedMember(nameOf(property.key)) : undefined))
  })
  return [...new Set(found.filter((name) => name !== undefined))].sort()
}
