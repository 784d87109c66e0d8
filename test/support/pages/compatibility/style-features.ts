// Finds what a stylesheet uses that a supported browser lacks, according to MDN's data.
import {type Block, type CssNode, type Declaration, parse, walk} from 'css-tree'
import {findFeature, isUnsupported, listBrowsersWithout, listSubfeatures} from './supported-browsers.ts'

/** The MDN keys of the functions, such as `color-mix()`, by their name. */
const functionKeys = Map.groupBy(
  listSubfeatures('css.types')
    .map((name) => `css.types.${name}`)
    .flatMap((key) => [key, ...listSubfeatures(key).map((name) => `${key}.${name}`)]),
  (key) => key.slice(key.lastIndexOf('.') + 1),
)

/** The MDN key of a unit. MDN groups the viewport units and the container units. */
function unitKey(unit: string): string {
  const size = {d: 'dynamic', l: 'large', s: 'small'}[/^([dls])v(h|w|i|b|min|max)$/.exec(unit)?.[1] ?? '']
  if (size) return `css.types.length.viewport_percentage_units_${size}`
  return `css.types.length.${unit.startsWith('cq') ? 'container_query_length_units' : unit}`
}

/** Lists the MDN keys of what one node uses, given the declaration that the node is in. */
function listKeys(node: CssNode, property: string | undefined, isInRule: boolean): string[] {
  switch (node.type) {
    case 'Atrule':
      return [
        `css.at-rules.${node.name}`,
        ...(/^(top|bottom|left|right)-/.test(node.name) ? [`css.at-rules.page.${node.name}`] : []),
      ]
    case 'Rule':
      return isInRule ? ['css.selectors.nesting'] : []
    case 'NestingSelector':
      return ['css.selectors.nesting']
    case 'FeatureRange':
      return ['css.at-rules.media.range_syntax']
    case 'Feature':
      return [`css.at-rules.media.${node.name}`]
    case 'PseudoClassSelector':
    case 'PseudoElementSelector':
      // A selector with a vendor prefix is meant for one engine only.
      return node.name.startsWith('-') ? [] : [`css.selectors.${node.name}`]
    case 'Nth':
      return node.selector ? ['css.selectors.nth-child.of_syntax'] : []
    case 'Dimension':
      return [unitKey(node.unit)]
    case 'Function': {
      const keys = functionKeys.get(node.name) ?? []
      const isRelative = node.children.first?.type === 'Identifier' && node.children.first.name === 'from'
      return [
        ...(keys.every(isUnsupported) ? keys.slice(0, 1) : []),
        ...(isRelative ? [`css.types.color.${node.name}.relative_syntax`] : []),
      ]
    }
    case 'Identifier':
      return property ? [`css.properties.${property.replace(/^overflow-[xy]$/, 'overflow')}.${node.name}`] : []
    case 'Url':
      // Tabler draws arrows as inline SVG images, whose colours the browser must understand too.
      return [...node.value.matchAll(/='([\w-]+)(?:%28|\()/g)].map(([, name]) => `css.types.color.${name}`)
    case 'Operator':
      return property === 'content' && node.value.trim() === '/' ? ['css.properties.content.alt_text'] : []
    default:
      return []
  }
}

const listDeclarations = (block: Block | null): Declaration[] =>
  block?.children.toArray().filter((node) => node.type === 'Declaration') ?? []

/**
 * Whether an earlier declaration of the same property takes over in a browser that rejects this one. A browser cannot
 * reject a value with `var()` in advance, so such a declaration has no fallback.
 */
function hasFallback(declaration: Declaration, block: Block | null): boolean {
  let hasVariable = declaration.property.startsWith('--')
  walk(declaration, (node) => {
    if (node.type === 'Function' && node.name === 'var') hasVariable = true
  })
  return !hasVariable && listDeclarations(block).find(({property}) => property === declaration.property) !== declaration
}

/**
 * Lists the MDN keys of the unsupported features. Left out are those inside `@supports`, values with a fallback, and
 * properties that the same rule also has with the prefix that the older browsers need.
 */
export function findUnsupportedStyles(css: string): string[] {
  const found = new Set<string>()
  walk(parse(css, {parseCustomProperty: true}), function (node) {
    if (node.type === 'Atrule' && node.name === 'supports') return walk.skip
    if (node.type === 'Raw' && node.value.trim()) found.add(`unparsed: ${node.value.slice(0, 80)}`)
    if (node.type === 'Declaration') {
      const hasPrefix = listDeclarations(this.block).some(({property}) => property === `-webkit-${node.property}`)
      const key = `css.properties.${node.property}`
      if (listBrowsersWithout(key, hasPrefix ? '-webkit-' : undefined).length > 0) found.add(key)
      return hasPrefix || hasFallback(node, this.block) ? walk.skip : undefined
    }
    const property = this.declaration?.property
    // The values of an unsupported property are not reported again.
    const isKnown =
      property && findFeature(`css.properties.${property}`) && !isUnsupported(`css.properties.${property}`)
    for (const key of listKeys(node, isKnown ? property : undefined, this.rule !== null))
      if (isUnsupported(key)) found.add(key)
    return undefined
  })
  return [...found].map((key) => key.replace(/^css\./, '')).sort()
}
