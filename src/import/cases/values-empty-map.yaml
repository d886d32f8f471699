# Nothing is set yet.
{}
