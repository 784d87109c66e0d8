// Finds the ruled tables of a PDF page, and the letters in each of their cells.
import type {Box, Character, PageMarks} from '../public-copy/pdf-marks.ts'
import {type FlowBlock, type FlowCell, requireCertain} from './flow.ts'
import {buildLines, joinCellLines} from './paragraphs.ts'
import {boxesMeet, toBox} from './visibility.ts'

/** In points: the thickest rule, and the distance within which rules touch or count as one. */
const tolerance = 3
const maxCells = 3000

/** A table's rules, and the borders of its columns from the left and of its rows from the top. */
export type Grid = {box: Box; rules: Box[]; xs: number[]; ys: number[]}

const isUpright = ([left, bottom, right, top]: Box) => right - left <= tolerance && top - bottom > tolerance
const isLevel = ([left, bottom, right, top]: Box) => top - bottom <= tolerance && right - left > tolerance
export const isRule = ([left, bottom, right, top]: Box): boolean => Math.min(right - left, top - bottom) <= tolerance

export const enclose = (boxes: readonly Box[]): Box =>
  boxes.reduce((a, b) => [Math.min(a[0], b[0]), Math.min(a[1], b[1]), Math.max(a[2], b[2]), Math.max(a[3], b[3])])

const listDistinct = (values: number[]) =>
  values.sort((a, b) => a - b).filter((value, at) => value - (values[at - 1] ?? -Infinity) > tolerance)

export function findGrids({areas, strokes}: PageMarks): Grid[] {
  const drawn = [
    ...areas.flatMap(({outlines}) => outlines.slice(0, 1).map(({box}) => box)),
    ...strokes.map(({from, to}) => toBox(from, to)),
  ]
  const left = new Set(drawn.filter((box) => isUpright(box) || isLevel(box)))
  const grids: Grid[] = []
  for (const first of left) {
    const rules = [first]
    left.delete(first)
    for (const [x0, y0, x1, y1] of rules) {
      const reach = toBox([x0, y0], [x1, y1], tolerance / 2)
      for (const other of left) if (boxesMeet(reach, other) && left.delete(other)) rules.push(other)
    }
    const box = enclose(rules)
    const xs = listDistinct([box[0], box[2], ...rules.filter(isUpright).map(([x]) => x)])
    const ys = listDistinct([box[1], box[3], ...rules.filter(isLevel).map(([, y]) => y)]).reverse()
    if (xs.length > 2 && ys.length > 1) grids.push({box, rules, xs, ys})
  }
  return grids
}

export const isInside = ([left, bottom, right, top]: Box, {x, y, width, size}: Character): boolean =>
  x + width / 2 >= left && x + width / 2 < right && y + size / 4 >= bottom && y + size / 4 < top

const figure = /^[-(]?[\d๐-๙][\d๐-๙,.]*[)%]?\s*$/

/** A cell reaches across the borders that have no rule. @throws UncertainText */
export function buildRuledTable({rules, xs, ys}: Grid, letters: readonly Character[]): FlowBlock {
  requireCertain(xs.length * ys.length <= maxCells, 'too many cells')
  const x = (column: number) => xs[column] ?? 0
  const y = (row: number) => ys[row] ?? 0
  const hasRule = (isKind: typeof isLevel, across: number, up: number) =>
    rules.some((rule) => isKind(rule) && boxesMeet(rule, toBox([across, up], [across, up], tolerance)))
  const taken = new Set<string>()
  let placed = 0
  function buildCell(row: number, column: number): FlowCell {
    let columns = 1
    let rows = 1
    while (column + columns < xs.length - 1 && !hasRule(isUpright, x(column + columns), (y(row) + y(row + 1)) / 2))
      columns++
    while (row + rows < ys.length - 1 && !hasRule(isLevel, (x(column) + x(column + 1)) / 2, y(row + rows))) rows++
    for (let at = 0; at < rows * columns; at++) {
      const place = `${row + Math.floor(at / columns)} ${column + (at % columns)}`
      requireCertain(!taken.has(place), 'cells that overlap')
      taken.add(place)
    }
    const box: Box = [x(column), y(row + rows), x(column + columns), y(row)]
    const own = letters.filter((letter) => isInside(box, letter))
    placed += own.filter(({text}) => text.trim()).length
    const lines = buildLines(own)
    // Such figures belong to the lines beside them, which would wrap differently on a narrow screen.
    requireCertain(lines.filter(({text}) => figure.test(text)).length < 2, 'rows without rules')
    return {text: joinCellLines(lines, box[2] - box[0]), columns, rows}
  }
  const rows = ys
    .slice(1)
    .map((_, row) => xs.slice(1).flatMap((_, column) => (taken.has(`${row} ${column}`) ? [] : buildCell(row, column))))
  requireCertain(placed === letters.filter(({text}) => text.trim()).length, 'text on a border')
  return {kind: 'table', rows}
}
