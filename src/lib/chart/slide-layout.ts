// Lays out a chart on a 16:9 slide. Type has fixed sizes and no text is ever cut: the slide grows until everything
// fits, and is then scaled to the size of the picture.
import type {TextStyle} from '#lib/pdf'
import {wrapText} from '#thai'
import {
  type ChartMark,
  type ChartShade,
  type ChartSlide,
  getSeriesShade,
  placeChartBars,
  type SeriesChart,
} from './chart.ts'

export type SlideBox = {x: number; y: number; width: number; height: number; fill: ChartShade | 'axis'}

/** One line of text. `x` and `y` are the start of its baseline, and an upright line is read from bottom to top. */
export type SlideText = {
  text: string
  style: TextStyle
  colour: 'ink' | 'softInk' | 'hollow'
  x: number
  y: number
  isUpright: boolean
  /** A white edge keeps a text readable on dots. */
  hasHalo?: boolean
}

type Measure = (text: string, style: TextStyle) => number
type Slide = {width: number; height: number; boxes: SlideBox[]; texts: SlideText[]; measure: Measure}
type Area = {left: number; top: number; width: number; height: number}

const styles = {
  heading: {font: 'bold', size: 34},
  subheading: {font: 'regular', size: 22},
  label: {font: 'regular', size: 19},
  value: {font: 'bold', size: 18},
  note: {font: 'regular', size: 16},
} satisfies Record<string, TextStyle>

const margin = 44
const gap = 10
const minBarThickness = 24

/** Thai needs room for two marks above a letter and one below it. */
const lineHeight = ({size}: TextStyle) => size * 1.5

/** The distance from the middle of a line to its baseline. */
const baselineOffset = ({size}: TextStyle) => size * 0.34

const sum = (numbers: number[]) => numbers.reduce((total, number) => total + number, 0)

const wrap = ({measure}: Slide, text: string, style: TextStyle, width: number) =>
  wrapText(text, width, (piece) => measure(piece, style))

/** `align` is the share of a line that lies left of `x`: 0.5 centres it, and 1 ends it there. */
type Placing = {x: number; middle: number; align?: number; colour?: SlideText['colour']; hasHalo?: boolean}

function addLines(slide: Slide, lines: string[], style: TextStyle, placing: Placing) {
  const {x, middle, align = 0, colour = 'ink', hasHalo = false} = placing
  for (const [index, text] of lines.entries()) {
    const y = middle + (index - (lines.length - 1) / 2) * lineHeight(style) + baselineOffset(style)
    slide.texts.push({text, style, colour, x: x - align * slide.measure(text, style), y, isUpright: false, hasHalo})
  }
}

/** Adds lines at the left margin, and returns where they end. */
function addParagraph(slide: Slide, lines: string[], style: TextStyle, top: number, colour: SlideText['colour']) {
  const height = lines.length * lineHeight(style)
  addLines(slide, lines, style, {x: margin, middle: top + height / 2, colour})
  return top + height
}

/** Adds the legend, and returns where it ends. */
function addLegend(slide: Slide, chart: SeriesChart, top: number): number {
  const swatch = 18
  const step = lineHeight(styles.label)
  let x = margin
  let y = top
  let bottom = top
  for (const [index, name] of chart.series.entries()) {
    const lines = wrap(slide, name, styles.label, slide.width - 2 * margin - swatch - gap)
    const width = swatch + gap + Math.max(...lines.map((line) => slide.measure(line, styles.label)))
    if (x + width > slide.width - margin) [x, y] = [margin, bottom]
    slide.boxes.push({x, y: y + (step - swatch) / 2, width: swatch, height: swatch, fill: getSeriesShade(chart, index)})
    addLines(slide, lines, styles.label, {x: x + swatch + gap, middle: y + (lines.length * step) / 2})
    bottom = Math.max(bottom, y + lines.length * step)
    x += width + 3 * gap
  }
  return bottom
}

/** A part of a stack shows its own figure where there is room. */
function addMark(slide: Slide, box: Omit<SlideBox, 'fill'>, {shade, text}: ChartMark, isPart: boolean): void {
  slide.boxes.push({...box, fill: shade})
  if (!isPart || box.width < slide.measure(text, styles.note) + gap || box.height < styles.note.size + 4) return
  const colour = shade === 'strong' ? 'hollow' : 'ink'
  const centre = {x: box.x + box.width / 2, middle: box.y + box.height / 2, align: 0.5}
  addLines(slide, [text], styles.note, {...centre, colour, hasHalo: shade === 'dotted'})
}

const measureWidestValue = ({measure}: Slide, {groups}: ReturnType<typeof placeChartBars>) =>
  Math.max(0, ...groups.flatMap(({bars}) => bars.map(({text}) => measure(text, styles.value))))

/** Adds horizontal bars, or returns false if they do not fit. */
function addBars(slide: Slide, chart: SeriesChart, area: Area): boolean {
  const placed = placeChartBars(chart)
  const rows = placed.groups.map(({label, bars}) => {
    const lines = wrap(slide, label, styles.label, area.width * 0.45)
    const barsHeight = bars.length * minBarThickness + (bars.length > 1 ? gap : 4)
    return {lines, bars, height: Math.max(lines.length * lineHeight(styles.label) + 2, barsHeight)}
  })
  const spare = area.height - sum(rows.map(({height}) => height))
  if (spare < 0) return false
  const labelWidth = Math.max(0, ...rows.flatMap(({lines}) => lines.map((line) => slide.measure(line, styles.label))))
  const left = area.left + labelWidth + 1.5 * gap
  const length = area.left + area.width - left - gap - measureWidestValue(slide, placed)
  const extra = Math.min(spare / rows.length, 70)
  let top = area.top + (spare - extra * rows.length) / 2
  const axis = {x: left + placed.zero * length - 1, y: top, width: 1.5, height: area.height - 2 * (top - area.top)}
  for (const {lines, bars, height} of rows) {
    const middle = top + (height + extra) / 2
    const thickness = minBarThickness + (extra * 0.5) / bars.length
    addLines(slide, lines, styles.label, {x: area.left + labelWidth, middle, align: 1})
    for (const [index, {marks, end, text}] of bars.entries()) {
      const y = middle + (index - bars.length / 2) * thickness
      for (const mark of marks) {
        const box = {x: left + mark.from * length, y: y + 1, width: (mark.to - mark.from) * length}
        addMark(slide, {...box, height: thickness - 2}, mark, marks.length > 1)
      }
      addLines(slide, [text], styles.value, {x: left + end * length + gap, middle: y + thickness / 2})
    }
    top += height + extra
  }
  slide.boxes.push({...axis, fill: 'axis'})
  return true
}

/** Adds columns, or returns false if they do not fit. Figures that are wider than their columns stand upright. */
function addColumns(slide: Slide, chart: SeriesChart, area: Area): boolean {
  const placed = placeChartBars(chart)
  const step = area.width / placed.groups.length
  const barCount = chart.isStacked ? 1 : chart.series.length
  const thickness = Math.min((step * (barCount > 1 ? 0.85 : 0.72)) / barCount, 130)
  const room = barCount > 1 ? thickness : step
  const words = chart.categories.flatMap(({label}) => label.split(' '))
  const widestWord = Math.min(160, Math.max(...words.map((word) => slide.measure(word, styles.label))))
  // The name of a period breaks at its spaces, and not within '1/2570'.
  const fitsOneLine = chart.categories.every(({label}) => slide.measure(label, styles.label) <= step - gap)
  const labels = chart.categories.map(({label}) =>
    (fitsOneLine ? [label] : label.split(' ')).flatMap((part) =>
      wrap(slide, part, styles.label, Math.max(widestWord, step - gap)),
    ),
  )
  const widestValue = measureWidestValue(slide, placed)
  const isUpright = widestValue > room - 6
  const labelHeight = Math.max(...labels.map(({length}) => length)) * lineHeight(styles.label) + gap
  const length = area.height - labelHeight - (isUpright ? widestValue + gap : lineHeight(styles.value))
  if (widestWord > step - gap || room < minBarThickness || length < slide.height / 4) return false
  const bottom = area.top + area.height - labelHeight
  for (const [place, {bars}] of placed.groups.entries()) {
    const centre = area.left + (place + 0.5) * step
    const lines = labels[place] ?? []
    const middle = bottom + gap + (lines.length * lineHeight(styles.label)) / 2
    addLines(slide, lines, styles.label, {x: centre, middle, align: 0.5})
    for (const [index, {marks, end, text}] of bars.entries()) {
      const x = centre + (index - (bars.length - 1) / 2) * thickness
      for (const mark of marks) {
        const box = {x: x - thickness / 2 + 1, y: bottom - mark.to * length, height: (mark.to - mark.from) * length}
        addMark(slide, {...box, width: thickness - 2}, mark, marks.length > 1)
      }
      const y = bottom - end * length
      const style = styles.value
      if (isUpright) slide.texts.push({text, style, colour: 'ink', x: x + baselineOffset(style), y: y - 6, isUpright})
      else addLines(slide, [text], style, {x, middle: y - lineHeight(style) / 2, align: 0.5})
    }
  }
  slide.boxes.push({x: area.left, y: bottom - placed.zero * length, width: area.width, height: 1.5, fill: 'axis'})
  return true
}

function fillSlide(slide: Slide, {heading, subheading, chart, notes, date}: ChartSlide): boolean {
  const width = slide.width - 2 * margin
  let top = addParagraph(slide, wrap(slide, heading, styles.heading, width), styles.heading, margin - gap, 'ink')
  top = addParagraph(slide, wrap(slide, subheading, styles.subheading, width), styles.subheading, top, 'softInk')
  if (chart.hasLegend) top = addLegend(slide, chart, top + gap)
  const noteWidth = width - slide.measure(date, styles.note) - 3 * gap
  const noteLines = notes.flatMap((note) => wrap(slide, note, styles.note, noteWidth))
  const bottom = slide.height - margin + gap
  const notesTop = bottom - Math.max(1, noteLines.length) * lineHeight(styles.note)
  addParagraph(slide, noteLines, styles.note, notesTop, 'softInk')
  const middle = bottom - lineHeight(styles.note) / 2
  addLines(slide, [date], styles.note, {x: margin + width, middle, align: 1, colour: 'softInk'})
  const area = {left: margin, top: top + 1.5 * gap, width, height: notesTop - top - 3 * gap}
  return (chart.isOverTime ? addColumns : addBars)(slide, chart, area)
}

export function layOutSlide(content: ChartSlide, measure: Measure): Omit<Slide, 'measure'> {
  for (let unit = 80; ; unit = Math.ceil(unit * 1.05)) {
    const slide: Slide = {width: 16 * unit, height: 9 * unit, boxes: [], texts: [], measure}
    if (fillSlide(slide, content)) return slide
  }
}
