// Finds, for a route, the calls in the source that show its page or read its form.
import {fileURLToPath} from 'node:url'
import {type CallSiteObject, getCallSites} from 'node:util'
import * as ts from 'typescript/unstable/ast'
import {type Project, SymbolFlags} from 'typescript/unstable/sync'
import {Router} from '#web'

/** The stack at which each `GET /path` was given to a router while `define` ran. */
export async function definedBy(define: () => Promise<unknown>): Promise<Map<string, CallSiteObject[]>> {
  const stacks = new Map<string, CallSiteObject[]>()
  const {register} = Router.prototype
  Router.prototype.register = function (path: string, methods: string[], ...more: unknown[]) {
    stacks.set(`${methods[0]?.toUpperCase()} ${path}`, getCallSites(20))
    return register.call(this, path, methods, ...more)
  }
  await define().finally(() => Object.assign(Router.prototype, {register}))
  return stacks
}

const nameOf = ({expression: callee}: ts.CallExpression) =>
  ts.isPropertyAccessExpression(callee) ? callee.name : callee

/** The arguments of the calls on a stack: among them are the route's handlers. */
export const argumentsOn = ({program}: Project, stack: CallSiteObject[]): ts.Node[] =>
  stack.flatMap(({scriptName, lineNumber, columnNumber}) => {
    const file = scriptName.includes('/src/') && program.getSourceFile(fileURLToPath(scriptName))
    if (!file) return []
    const at = file.getPositionOfLineAndCharacter(lineNumber - 1, columnNumber - 1)
    const find = (node: ts.Node): ts.CallExpression | undefined => {
      if (at < node.pos || at >= node.end) return undefined
      return ts.isCallExpression(node) && nameOf(node).getStart() === at ? node : node.forEachChild(find)
    }
    return [...(find(file)?.arguments ?? [])]
  })

/** `takes`: what is sought in a node, if it has it. `skips`: the other half of a `formRoute`. */
type Sought = {takes(node: ts.Node): ts.Node | undefined; skips: string}

const argumentOf = (node: ts.Node, callee: RegExp, place: number) =>
  ts.isCallExpression(node) && callee.test(node.expression.getText()) ? node.arguments[place] : undefined

export const shown: Sought = {takes: (node) => argumentOf(node, /^(show|showDocument|sendPaper)$/, 3), skips: 'submit'}

export const read: Sought = {
  takes: (node) =>
    /body\}$/.test(argumentOf(node, /\.safeParse$/, 0)?.getText() ?? '')
      ? ((node as ts.CallExpression).expression as ts.PropertyAccessExpression).expression
      : argumentOf(node, /^readForm$/, 0),
  skips: 'show',
}

const isHanded = (name: ts.Node) =>
  name.getSourceFile().fileName.endsWith('.routes.ts') &&
  (ts.isCallExpression(name.parent) || (ts.isPropertyAssignment(name.parent) && name.parent.initializer === name))

/** Follows names to their declarations, through all files that deal with requests. */
export function seeker({checker}: Project, {takes, skips}: Sought) {
  const known = new Map<ts.Node, {found: ts.Node[]; names: ts.Node[]; further: ts.Node[]}>()

  function declarationOf(name: ts.Node, symbol = checker.getSymbolAtLocation(name)): ts.Node[] {
    const meant = ts.isShorthandPropertyAssignment(name.parent)
      ? checker.getShorthandAssignmentValueSymbol(name.parent)
      : symbol
    const real = meant && meant.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(meant) : meant
    let node = real?.valueDeclaration?.path.includes('/node_modules/') ? undefined : real?.valueDeclaration?.resolve()
    while (node && (ts.isBindingElement(node) || ts.isBindingPattern(node))) node = node.parent
    if (!node || ts.isParameterDeclaration(node) || ts.isSourceFile(node)) return []
    if (!/\b(ctx|body)\b/.test(node.getSourceFile().text)) return []
    const loop = node.parent.parent
    return [ts.isVariableDeclaration(node) && ts.isForOfStatement(loop) ? loop.expression : node]
  }

  function look(root: ts.Node) {
    const found: ts.Node[] = []
    const names: ts.Node[] = []
    function visit(node: ts.Node): void {
      if (ts.isTypeNode(node)) return
      if (ts.isObjectLiteralExpression(node.parent) && (node as ts.PropertyAssignment).name?.getText() === skips) return
      const sought = takes(node)
      if (sought) found.push(sought)
      else if (ts.isIdentifier(node)) names.push(node)
      else node.forEachChild(visit)
    }
    visit(root)
    const symbols = checker.getSymbolAtLocation(names)
    const it = {found, names, further: names.flatMap((name, at) => declarationOf(name, symbols[at]))}
    known.set(root, it)
    return it
  }

  /** `handed`: the names that routes hand to other functions on the way. */
  return (roots: ts.Node[]) => {
    const reached = new Set(roots)
    for (const node of reached) for (const each of (known.get(node) ?? look(node)).further) reached.add(each)
    const all = (what: 'found' | 'names') => [...new Set([...reached].flatMap((node) => known.get(node)?.[what] ?? []))]
    return {found: all('found'), handed: () => all('names').filter(isHanded)}
  }
}
