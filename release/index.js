import library from './chunks/library.cjs'

export const { diagnose, init, lint, plan, render, whatif } = library
