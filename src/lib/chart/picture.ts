// Turns the layout of a slide into a PNG. Letters are drawn as outlines, so they are exactly as wide as they were measured.
import {readFile} from 'node:fs/promises'
import {initWasm, Resvg} from '@resvg/resvg-wasm'
import {loadTextOutlines} from '#lib/pdf'
import type {ChartSlide} from './chart.ts'
import {chartColours} from './colours.ts'
import {layOutSlide, type SlideBox, type SlideText} from './slide-layout.ts'

const pictureWidth = 1920

await initWasm(readFile(new URL(import.meta.resolve('@resvg/resvg-wasm/index_bg.wasm'))))
const {measureText, outlineText} = await loadTextOutlines()

const dots = `<pattern id="dots" width="6" height="6" patternUnits="userSpaceOnUse">\
<rect width="6" height="6" fill="#fff"/><circle cx="3" cy="3" r="1.3" fill="${chartColours.strong}"/></pattern>`

function drawBox({x, y, width, height, fill}: SlideBox): string {
  const paint = fill === 'dotted' ? 'url(#dots)' : chartColours[fill]
  const outline = fill === 'axis' ? '' : ` stroke="${chartColours.strong}"`
  return `<rect x="${x}" y="${y}" width="${width}" height="${height}" fill="${paint}"${outline}/>`
}

function drawText({text, style, colour, x, y, isUpright, hasHalo}: SlideText): string {
  const transform = `translate(${x} ${y})${isUpright ? ' rotate(-90)' : ''}`
  const halo = hasHalo ? ' stroke="#fff" stroke-width="8" stroke-linejoin="round" paint-order="stroke"' : ''
  return `<path transform="${transform}" fill="${chartColours[colour]}"${halo} d="${outlineText(text, style)}"/>`
}

export function drawPng(slide: ChartSlide): Uint8Array {
  const {width, height, boxes, texts} = layOutSlide(slide, measureText)
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}">\
${dots}${boxes.map(drawBox).join('')}${texts.map(drawText).join('')}</svg>`
  const renderer = new Resvg(svg, {background: '#fff', fitTo: {mode: 'width', value: pictureWidth}})
  const image = renderer.render()
  const png = image.asPng()
  image.free()
  renderer.free()
  return png
}
